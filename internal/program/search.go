package program

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"time"

	"lockstep/internal/program/judge"
)

const (
	defaultRuns = 200
	nearbyRuns  = 60 // after the user's schedule has passed

	// A search that is slow by nature ends after slowSearchTime, the probes and minRuns, unless the user has chosen the runs.
	slowSearchTime = 10 * time.Second
	minRuns        = 36

	maxSearches = 4 // a search is repeated if it may have caused false alarms

	maxSecondLooks = 12 // so few runs at a time do not slow a program down
)

// A mode says how much a search does to avoid false alarms.
type mode struct {
	isolation isolation
	patient   bool // the search waits as long as a confirmation does
}

// A search is one pass over the schedules, with the inquiries that it starts. The checker's mutex guards its state.
type search struct {
	*checker
	hosts     *pool
	stop      func() // ends the runs, but not the inquiries
	inquiring sync.WaitGroup
	slots     chan struct{} // limits the inquiries that run at once

	start      time.Time // of the first schedule
	randomRuns int       // that have been planned
	doubtful   []*result // runs in which the lock's own timeout may have hidden a stall
	suspects   []*run    // runs with a violation

	next   mode // of the next search
	repeat bool
}

func (o *Options) plannedRuns() int {
	if o.Schedule != nil {
		return cmp.Or(o.Runs, nearbyRuns)
	}
	return cmp.Or(o.Runs, defaultRuns)
}

// searchAll searches, and starts again with more patience or more isolation for as long as the search asks for it.
func (ch *checker) searchAll(ctx context.Context, hosts *pool) {
	limited := ctx
	if ch.Time > 0 {
		var stop func()
		limited, stop = context.WithTimeout(ctx, ch.Time)
		defer stop()
	}
	if ch.Isolate {
		ch.isolation = processPerClient
		hosts.stop()
	}
	for range maxSearches {
		runs, stop := context.WithCancel(limited)
		s := &search{checker: ch, hosts: hosts, stop: stop, slots: make(chan struct{}, maxInquiries), next: ch.mode}
		s.run(runs, ctx)
		stop()
		hosts.stop()
		s.finishInquiries(ctx)
		if ch.isolation == sharedProcess && s.next.isolation > sharedProcess && ctx.Err() == nil {
			ch.forgetSharedSearch(ctx)
		}
		if !s.repeat || limited.Err() != nil {
			return
		}
		ch.mode = s.next
	}
	ch.out.gaveUp = true
}

// run executes the schedules until ctx ends. Its inquiries continue until inquiryCtx ends.
func (s *search) run(ctx, inquiryCtx context.Context) {
	coverage := s.findQuickSites(func(tour *strategy) *run { return s.runOne(ctx, tour) })
	coverage.isSerial = s.overlap() == 1
	coverage.triesAll = s.Runs <= 0 && s.Time == 0
	coverage.pending = coverage.probes()
	s.start = time.Now()
	s.mu.Lock()
	s.out.totals = totals{}
	s.out.coverage = coverage
	s.updateStatus()
	s.mu.Unlock()
	more := func(i int) bool { return !s.isOutOfTime() || s.isEssential(i) }
	s.hosts.runAll(ctx, s.plannedRuns(), more, func(i int, h *host) {
		script, strategy := s.planNext(i)
		s.runSchedule(ctx, inquiryCtx, h, script, strategy)
	})
	s.probeDeadline(ctx, inquiryCtx)
	looks := s.doubtful
	if s.overlap() > 1 {
		looks = s.takeSecondLook(ctx, inquiryCtx)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.out.tooBusy = mostWereDelayed(looks)
}

// probeDeadline probes the clean-up after the lock's own deadline, if the search has seen one pass. Each tour must wait for
// that deadline in real time, so it is left out if try has reached a clean-up, or if the search was too short for its other probes.
func (s *search) probeDeadline(ctx, inquiryCtx context.Context) {
	s.mu.Lock()
	cov := &s.out.coverage
	isDue := s.out.gaveUpInHold && cov.cleanups == nil && !slices.ContainsFunc(cov.pending, cov.isQuickAndUntried)
	s.mu.Unlock()
	if !isDue {
		return
	}
	sites := s.findCleanups(cov, pastDeadline, func(tour *strategy) *run { return s.runOne(ctx, tour) })
	s.mu.Lock()
	cov.addCleanups(sites)
	probes := slices.DeleteFunc(cov.probes(), func(p probe) bool { return p.site.route != pastDeadline })
	s.mu.Unlock()
	s.hosts.runAll(ctx, len(probes), func(int) bool { return true }, func(i int, h *host) {
		s.runSchedule(ctx, inquiryCtx, h, nil, s.tourStrategy(probes[i]))
	})
}

// runSchedule executes one schedule of the search, and examines its result.
func (s *search) runSchedule(ctx, inquiryCtx context.Context, h *host, script Schedule, strategy *strategy) {
	r := s.execute(ctx, h, s.searchPace(), script, strategy)
	for strategy.tour != nil && s.addProbe(strategy.tour, r) {
		strategy = s.tourStrategy(strategy.tour.probe)
		r = s.execute(ctx, h, s.searchPace(), script, strategy)
	}
	s.startInquiry(s.examine(inquiryCtx, r), r)
}

// runOne executes a single run. It returns nil if ctx has ended, or the program cannot start.
func (s *search) runOne(ctx context.Context, strategy *strategy) (r *run) {
	s.hosts.runAll(ctx, 1, func(int) bool { return true }, func(_ int, h *host) {
		r = s.execute(ctx, h, s.searchPace(), nil, strategy)
	})
	return r
}

// isOutOfTime reports whether the search is slow by nature, and has had its time.
func (s *search) isOutOfTime() bool {
	slow := s.overlap() == 1 || !s.usesWatches.Load()
	return slow && s.Runs <= 0 && time.Since(s.start) >= slowSearchTime
}

// mostWereDelayed reports whether delays have used up the lock's own timeout in more than half of the runs.
func mostWereDelayed(runs []*result) bool {
	delayed := 0
	for _, r := range runs {
		if r.verdict.DelayedTimeout {
			delayed++
		}
	}
	return 2*delayed > len(runs)
}

// startInquiry investigates the violation of a run, unless q is nil.
func (s *search) startInquiry(q *inquiry, r *run) {
	if q == nil {
		return
	}
	if s.fixedPort != nil {
		s.hosts.stop() // its abandoned clients could connect to the inquiry's runs
	}
	s.spawn(&s.inquiring, func() { s.investigate(q, r) })
}

// takeSecondLook repeats the most doubtful runs once the others have ended. Overlapping runs slow the program down, but
// not the lock's own timeout, which may thus have ended a stall before it was long enough to count.
func (s *search) takeSecondLook(ctx, inquiryCtx context.Context) (repeated []*result) {
	slices.SortFunc(s.doubtful, func(a, b *result) int {
		return cmp.Or(cmp.Compare(b.verdict.IdleBeforeTimeout, a.verdict.IdleBeforeTimeout), a.steps.compare(b.steps))
	})
	s.hosts.stop() // its old clients would slow these runs down too
	looks := min(len(s.doubtful), maxSecondLooks)
	s.hosts.runAll(ctx, looks, func(int) bool { return true }, func(i int, h *host) {
		r := s.execute(ctx, h, s.searchPace(), s.doubtful[i].steps, plainStrategy())
		s.mu.Lock()
		defer s.mu.Unlock()
		repeated = append(repeated, &r.result)
		if r.verdict.Violation != nil {
			s.startInquiry(s.suspect(inquiryCtx, r), r) // does not block, because the runs overlap
		}
	})
	return repeated
}

// planNext plans schedule number i. Probes and random schedules take turns, so that even a short search has some of each.
func (s *search) planNext(i int) (Schedule, *strategy) {
	s.mu.Lock()
	defer s.mu.Unlock()
	cov := &s.out.coverage
	next := -1 // in cov.pending
	switch {
	case s.hasOnlyProbesLeft(i):
		next = slices.IndexFunc(cov.pending, cov.isQuickAndUntried)
	case len(cov.pending) == 0:
	case i%2 == 1, s.Runs <= 0 && len(cov.pending) >= s.plannedRuns()-i: // the default search leaves none out
		next = 0
	}
	if next >= 0 {
		return nil, s.tourStrategy(cov.take(next))
	}
	s.randomRuns++
	return s.plan(s.randomRuns - 1)
}

// hasOnlyProbesLeft reports whether a slow search with a finding has had its random schedules by schedule number i. It still
// tries the quick probes, because the bug that it has found may have ended those schedules before their faults.
func (s *search) hasOnlyProbesLeft(i int) bool {
	return i >= minRuns/2 && s.isOutOfTime() && len(s.judged()) > 0
}

// isEssential reports whether even a slow search tries schedule number i.
func (s *search) isEssential(i int) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	cov := &s.out.coverage
	switch {
	case s.out.lostExit != nil:
		return i < s.out.exitSuspects
	case s.hasOnlyProbesLeft(i):
		return slices.ContainsFunc(cov.pending, cov.isQuickAndUntried)
	}
	probes := cov.taken + len(cov.pending) // including their repeats
	return i < probes+max(minRuns, probes)
}

func (s *search) updateStatus() {
	s.status = msg.T("progress.search", "done", s.out.runs, "total", max(s.out.runs, s.plannedRuns()))
}

// addProbe adds the run of a probe to the coverage, and reports whether the probe must be repeated at once. That applies to
// a gap while runs overlap, because no turn may be left by the time that its run ends. Any other repeat waits for a turn.
func (s *search) addProbe(t *tour, r *run) (repeatNow bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	cov := &s.out.coverage
	if needsAnother := cov.add(t, &r.result); !needsAnother {
		return false
	}
	isWorthTheTime := r.missedGap || !s.isOutOfTime()
	if t.probe.action == expireInGap && s.overlap() > 1 && r.isUneventful() && isWorthTheTime {
		return true
	}
	cov.pending = append(cov.pending, t.probe)
	return false
}

// examine adds a run to the totals. It returns a new inquiry if the run has a violation that needs one.
func (s *search) examine(ctx context.Context, r *run) *inquiry {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.out.add(&r.result)
	s.updateStatus()
	switch {
	case r.exit != nil && s.isolation == sharedProcess:
		s.out.lostExit = r.exit
		s.out.exitSuspects = cmp.Or(s.out.exitSuspects, s.out.runs-1+maxOverlap)
		s.restart(mode{isolation: processPerClient})
		return nil
	case r.exit != nil:
		s.out.lostExit = nil
	case s.out.exitSuspects > 0 && r.steps.hasAny(action.excusesExit):
		r.host.retired.Store(true) // the client may exit when it notices, during another schedule
	}
	switch {
	case r.verdict.Violation == nil:
		if r.verdict.IdleBeforeTimeout > 0 || r.verdict.DelayedTimeout {
			s.doubtful = append(s.doubtful, &r.result)
		}
		return nil
	case s.isolation < newProcesses && slices.ContainsFunc(r.clients, (*client).usesOldConnection):
		s.restart(mode{isolation: newProcesses})
		return nil
	}
	return s.suspect(ctx, r)
}

// suspect records a run that has a violation. It returns a new inquiry, or nil if another covers the violation.
func (s *search) suspect(ctx context.Context, r *run) *inquiry {
	s.suspects = append(s.suspects, r)
	return s.openInquiry(ctx, r.verdict.Violation)
}

// restart ends the search and asks for another that is at least as careful as m.
func (s *search) restart(m mode) {
	s.next.isolation = max(s.next.isolation, m.isolation)
	s.next.patient = s.next.patient || m.patient
	s.repeat = true
	s.stop()
}

// reject handles a violation that did not recur, and that the search itself may therefore have caused.
func (s *search) reject(suspect *run, small Schedule) {
	v := suspect.verdict.Violation
	shrank := small.compare(suspect.steps) < 0
	if s.mistookSleep(suspect) {
		s.restart(mode{patient: true})
		return
	}
	s.out.rejected[v.Property] = small
	if v.Symptom == judge.LostWakeup && s.isolation > sharedProcess { // no other client can have interfered
		s.out.raced = true
	}
	switch {
	case len(s.judged()) > 0 && s.isolation == sharedProcess && s.hasNewTasks(): // they may be other clients, and hide bugs
		s.restart(mode{isolation: processPerClient})
	case len(s.judged()) > 0: // the verdict is certain, and isolation would make the search much slower
	case v.Symptom == judge.Exit && s.isolation == newProcesses: // the schedule is not the cause
		s.fail(suspect.exit)
	case v.Timed && !s.patient && !shrank: // it did not even recur during shrinking, so a client was probably slow
		s.restart(mode{patient: true})
	default:
		s.restart(mode{isolation: min(s.isolation+1, newProcesses), patient: v.Timed})
	}
}

// mistookSleep reports whether the lock is now known to sleep for longer than the suspect waited for it.
func (s *search) mistookSleep(suspect *run) bool {
	return suspect.verdict.Violation.Timed && !s.patient && ticks(s.longestSleep.Load()) > suspect.patience
}
