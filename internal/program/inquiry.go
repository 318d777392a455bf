package program

import (
	"context"
	"slices"
	"sync"
	"time"

	"lockstep/internal/program/judge"
)

const (
	numReplays   = 3
	shrinkTime   = 30 * time.Second // after which no further simplification is tried
	maxInquiries = 6                // at a time; each needs about a dozen processes
)

// An inquiry decides whether a violation from the search is real. The checker's mutex guards its state.
type inquiry struct {
	suspect *judge.Violation
	ctx     context.Context
	cancel  func()
	result  *confirmation // nil until the violation has recurred
	dropped bool          // the violation did not recur, or another inquiry covers it
	excused bool          // it did not recur because later runs have excused it
}

func (q *inquiry) pending() bool { return q.result == nil && !q.dropped }

// covers reports whether v needs no inquiry of its own.
func (q *inquiry) covers(v *judge.Violation) bool {
	if q.result != nil && q.result.verdict.Violation.Hides(v) {
		return true
	}
	return !q.dropped && q.suspect != nil && q.suspect.Hides(v)
}

// openInquiry returns a new inquiry into v, or nil if there is one already.
func (ch *checker) openInquiry(ctx context.Context, v *judge.Violation) *inquiry {
	if slices.ContainsFunc(ch.inquiries, func(q *inquiry) bool { return q.covers(v) }) {
		return nil
	}
	ch.dropExplained(v)
	q := &inquiry{suspect: v}
	q.ctx, q.cancel = context.WithCancel(ctx)
	ch.inquiries = append(ch.inquiries, q)
	return q
}

// dropExplained ends the pending inquiries that v makes unnecessary.
func (ch *checker) dropExplained(v *judge.Violation) {
	for _, q := range ch.inquiries {
		if q.pending() && v.Hides(q.suspect) {
			q.dropped = true
			q.cancel()
		}
	}
}

// unconfirmed returns the violations whose inquiries are pending.
func (ch *checker) unconfirmed() (all []*judge.Violation) {
	for _, q := range ch.inquiries {
		if q.pending() {
			all = append(all, q.suspect)
		}
	}
	return all
}

// learn adds a record to what is known about the lock, and returns the result.
func (ch *checker) learn(r *judge.Record) judge.Knowledge {
	ch.mu.Lock()
	defer ch.mu.Unlock()
	ch.known = judge.Learn(ch.known, r)
	return ch.known
}

// judged returns one finding for each cause that the confirmations show.
func (ch *checker) judged() []judge.RecordedViolation {
	var records []*judge.Record
	for _, q := range ch.inquiries {
		if q.result != nil {
			records = append(records, q.result.record)
		}
	}
	return judge.Findings(records, ch.known)
}

// dropExcused removes the inquiries whose violations later runs have excused, and reports whether there were any.
func (ch *checker) dropExcused() bool {
	ch.mu.Lock()
	defer ch.mu.Unlock()
	before := len(ch.inquiries)
	ch.inquiries = slices.DeleteFunc(ch.inquiries, func(q *inquiry) bool {
		return q.excused || q.result != nil && ch.excuses(q.result.record)
	})
	return len(ch.inquiries) < before
}

// excuses reports whether a record has no violation, by what is known now.
func (ch *checker) excuses(r *judge.Record) bool { return judge.Judge(r, ch.known).Violation == nil }

// finishInquiries waits for the inquiries. One whose violation was excused may have covered other violations that still stand,
// so it then investigates those. It leaves that to the next search if there is one, because that may discard the excuse.
func (s *search) finishInquiries(ctx context.Context) {
	s.inquiring.Wait()
	for !s.repeat && ctx.Err() == nil && s.dropExcused() {
		for _, r := range s.suspects {
			s.startInquiry(s.reexamine(ctx, r), r)
		}
		s.inquiring.Wait()
	}
}

// reexamine judges a run by what is known now. It returns a new inquiry if the run has a violation that needs one.
func (s *search) reexamine(ctx context.Context, r *run) *inquiry {
	s.mu.Lock()
	defer s.mu.Unlock()
	r.verdict = judge.Judge(r.record, s.known)
	if r.verdict.Violation == nil {
		return nil
	}
	return s.openInquiry(ctx, r.verdict.Violation)
}

// investigate completes an inquiry. Confirming a stall takes the full patience, so one replay of the suspect's own
// schedule starts at once, while the schedule is being shrunk.
func (s *search) investigate(q *inquiry, suspect *run) {
	defer q.cancel()
	select {
	case s.slots <- struct{}{}:
		defer func() { <-s.slots }()
	case <-q.ctx.Done():
		return
	}
	ctx, stop := context.WithCancel(q.ctx)
	var early sync.WaitGroup
	s.spawn(&early, func() {
		f := s.confirm(ctx, suspect.steps, 1, suspect.verdict.Violation.RecursIn)
		s.keep(q, f)
		if f == nil && s.mistookSleep(suspect) {
			stop()
		}
	})
	small := s.shrink(ctx, suspect)
	f := s.confirm(ctx, small, numReplays, suspect.verdict.Violation.RecursIn)
	if f != nil {
		stop()
	}
	early.Wait()
	stop()
	s.keep(q, f)

	s.mu.Lock()
	defer s.mu.Unlock()
	if q.pending() && q.ctx.Err() == nil {
		s.abandon(q, suspect, small)
	}
}

// abandon ends an inquiry whose violation did not recur. That casts no doubt on the search if the replays knew more about the
// lock than the suspect did. A violation that rests on time may still call for a more patient search.
func (s *search) abandon(q *inquiry, suspect *run, small Schedule) {
	q.dropped = true
	q.excused = !suspect.verdict.Violation.Timed && s.excuses(suspect.record)
	if !q.excused {
		s.reject(suspect, small)
	}
}

// keep stores the confirmation of an inquiry, unless it is nil.
func (ch *checker) keep(q *inquiry, c *confirmation) {
	if c == nil {
		return
	}
	ch.mu.Lock()
	defer ch.mu.Unlock()
	v := c.verdict.Violation
	if ch.FirstFinding != nil && !ch.hasFound && !judge.MayBeExcused(c.record) {
		ch.hasFound = true
		ch.FirstFinding(newFinding(c, v))
	}
	if q.hasOtherBugThan(v) { // shrinking has led to another bug, so keep both
		ch.inquiries = append(ch.inquiries, &inquiry{result: q.result})
	}
	q.result = c
	ch.dropExplained(v)
}

// hasOtherBugThan reports whether the inquiry has already confirmed a violation whose cause is known, and is not that of v.
func (q *inquiry) hasOtherBugThan(v *judge.Violation) bool {
	if q.result == nil {
		return false
	}
	confirmed := q.result.verdict.Violation
	return !confirmed.Vague() && confirmed.Symptom != v.Symptom
}

// shrink returns the simplest schedule that it finds in which the suspect's violation recurs.
func (ch *checker) shrink(ctx context.Context, suspect *run) Schedule {
	hosts := &pool{checker: ch}
	defer hosts.stop()
	var mu sync.Mutex
	best := suspect.steps
	start := time.Now()
	for improved, tries := true, 0; improved && tries < 20*ch.overlap(); {
		candidates := best.simplifications()
		improved = false
		more := func(int) bool {
			mu.Lock()
			defer mu.Unlock()
			tries++
			startsOver := improved && ch.overlap() == 1 // with one run at a time, go on from the first improvement
			return time.Since(start) < shrinkTime && !startsOver
		}
		hosts.runAll(ctx, len(candidates), more, func(i int, h *host) {
			r := ch.execute(ctx, h, ch.shrinkPace(), candidates[i], plainStrategy())
			mu.Lock()
			defer mu.Unlock()
			v := r.verdict.Violation
			recurs := v != nil && suspect.verdict.Violation.RecursIn(v)
			if recurs && r.steps.compare(best) < 0 {
				best = r.steps
				improved = true
			}
		})
	}
	return best
}

// confirm replays a schedule n times, each time with a new process for each client. It returns nil unless a replay has a
// wanted violation.
func (ch *checker) confirm(ctx context.Context, s Schedule, n int, wanted func(*judge.Violation) bool) (c *confirmation) {
	var wg sync.WaitGroup
	runs := make([]*run, n)
	start := time.Now()
	for i := 0; i < n && ctx.Err() == nil; i++ {
		ch.spawn(&wg, func() {
			runs[i] = hitGap(func() *run { return ch.replayIsolated(ctx, s) })
		})
	}
	wg.Wait()
	for _, r := range runs {
		if r == nil || r.verdict.Violation == nil || !wanted(r.verdict.Violation) {
			continue
		}
		if c == nil {
			c = &confirmation{result: &r.result, schedule: s, replays: n}
		}
		if r.verdict.Violation.Property == c.verdict.Violation.Property {
			c.reproduced++
		}
	}
	if c == nil {
		return nil
	}
	if c.verdict.Violation.Symptom == judge.Exit && !ch.survivesIdle(ctx, time.Since(start)) {
		return nil
	}
	if c.steps.has(longHold) && !s.has(longHold) { // see Schedule.reproducing
		c.schedule = c.steps
	}
	return c
}

// replayIsolated replays a schedule with a new process for each client. It returns nil if they cannot start.
func (ch *checker) replayIsolated(ctx context.Context, s Schedule) *run {
	h := ch.mustStartHost(ctx, s.clients())
	if h == nil {
		return nil
	}
	defer h.stop()
	return ch.execute(ctx, h, ch.confirmPace(), s, plainStrategy())
}

// survivesIdle reports whether the program runs for the given time without clients. Otherwise it would exit on any
// schedule, and survivesIdle aborts the check.
func (ch *checker) survivesIdle(ctx context.Context, d time.Duration) bool {
	h := ch.mustStartHost(ctx, 1)
	if h == nil {
		return false
	}
	defer h.stop()
	p := h.processes[0].(*child)
	select {
	case <-time.After(d):
		return true
	case <-p.exited:
		ch.fail(p.exitError())
	case <-ctx.Done():
	}
	return false
}
