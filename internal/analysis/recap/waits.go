package recap

import (
	"cmp"
	"slices"
	"time"

	"lockstep/internal/analysis/fact"
	"lockstep/internal/analysis/findings"
	"lockstep/internal/analysis/status"
	"lockstep/internal/analysis/story"
	"lockstep/trace"
)

// minWait is the shortest period that a summary mentions. A shorter one is just the round trips of an acquire.
const minWait = 100 * time.Millisecond

// waits tells the first deadlock, the wait that faults or bugs prolonged most, and one wait that timed out or is stuck.
// It names the other clients that timed out, and says nothing about clients that merely took turns.
func (r Run) waits() (sentences []string) {
	waits := waitsOf(r.cursor.Trace())
	blocked, _, reason := BlockedClient(r.cursor.Trace())
	if waits == nil {
		return []string{reason}
	}
	for _, w := range waits {
		if i := slices.IndexFunc(w.Periods, isDeadlock); i >= 0 {
			sentences = r.period(w, w.Periods[i])
			break
		}
	}
	slices.SortStableFunc(waits, func(a, b *status.Wait) int { return cmp.Compare(timeLost(b), timeLost(a)) })
	unsuccessful := slices.IndexFunc(waits, func(w *status.Wait) bool {
		isStuck := w.End == nil && w.Client == blocked
		return isStuck || w.TimedOut
	})
	var told []*status.Wait
	for i, w := range waits {
		isWorst := i == 0 && timeLost(w) > 0
		if !isWorst && i != unsuccessful {
			continue
		}
		told = append(told, w)
		sentences = append(sentences, r.outcome(w))
		for _, p := range mainPeriods(w) {
			isTold := func(s string) bool { return slices.Contains(sentences, s) }
			sentences = append(sentences, slices.DeleteFunc(r.period(w, p), isTold)...)
		}
		sentences = append(sentences, r.otherPeriods(w)...)
	}
	return append(sentences, r.overrun(waits), r.giveUps(waits, told))
}

// giveUps names every client that gave up a wait. It returns "" if the waits that have been told name them all.
func (r Run) giveUps(all, told []*status.Wait) string {
	clients := timedOut(all)
	if slices.Equal(clients, timedOut(told)) {
		return ""
	}
	return text.N("past.timeouts", len(clients), "who", r.names(clients))
}

// timedOut returns the clients that gave up one of the waits, in order.
func timedOut(waits []*status.Wait) (clients []trace.Node) {
	for _, w := range waits {
		if w.TimedOut {
			clients = append(clients, w.Client)
		}
	}
	slices.Sort(clients)
	return slices.Compact(clients)
}

// outcome returns the sentence that says how long a wait lasted and how it ended.
func (r Run) outcome(w *status.Wait) string {
	who := r.cursor.Trace().Name(w.Client)
	if w.End == nil { // its length depends on how long Lockstep let the run idle
		return text.T("past.wait.open", "who", who, "at", w.From)
	}
	length := story.Duration(w.To.Sub(w.From))
	return text.T("past.wait."+ending(w), "who", who, "time", length, "at", w.To, "lock", r.lockName(w.Lock))
}

func isDeadlock(p status.Period) bool { return p.Cause == status.Deadlocked && p.Length() >= minWait }

// isAbnormal reports whether a fault or a bug caused a period of wait w.
func isAbnormal(w *status.Wait, p status.Period) bool {
	switch {
	case p.Length() < minWait:
		return false
	case p.Hindrance != status.Unhindered:
		return true
	case p.Cause == status.Unknown:
		return p.Vacant && p.Length() >= findings.MinVacancy
	case p.Cause == status.Preceded: // a handover is ordinary, unless it never completes
		return p.Claim.First && w.End == nil && p.To == w.To
	}
	return p.Cause != status.Held
}

// timeLost returns the total length of the abnormal periods of a wait.
func timeLost(w *status.Wait) (total time.Duration) {
	for _, p := range w.Periods {
		if isAbnormal(w, p) {
			total += p.Length()
		}
	}
	return total
}

func ending(w *status.Wait) string {
	switch {
	case w.End.Acquires():
		return "acquired"
	case w.End.New.Health == trace.Crashed:
		return "crashed"
	case w.TimedOut:
		return "timeout"
	}
	return "failed"
}

// waitsOf is like [status.Waits], but a client's retries do not divide a period.
func waitsOf(t *trace.Trace) []*status.Wait {
	waits := status.Waits(t)
	for _, w := range waits {
		w.Periods = joinRetries(w.Periods)
	}
	return waits
}

// joinRetries joins the periods in which one leaked lease blocks a client, if only the round trips of its retries separate them.
func joinRetries(periods []status.Period) (joined []status.Period) {
	for _, p := range periods {
		n := len(joined)
		if n < 2 || !isRetry(joined[n-1]) || !haveSameLeak(joined[n-2], p) {
			joined = append(joined, p)
			continue
		}
		joined = joined[:n-1]
		joined[n-2].To = p.To
		joined[n-2].Renewals += p.Renewals
	}
	return joined
}

func isRetry(p status.Period) bool { return p.Cause == status.Unknown && p.Length() < minWait }

// haveSameLeak considers only leases. A client that watches a znode stops waiting whenever it is notified.
func haveSameLeak(a, b status.Period) bool {
	return a.Claim.Leased && a.Cause.IsLeak() && a.Cause == b.Cause && a.Claim == b.Claim
}

// notablePeriods returns the periods of a wait that need telling. An ordinary period does only if the client gave up in it.
func notablePeriods(w *status.Wait) []status.Period {
	return slices.DeleteFunc(slices.Clone(w.Periods), func(p status.Period) bool {
		endsInTimeout := w.TimedOut && w.To.Sub(p.To) < minWait
		explainsTimeout := endsInTimeout && p.Cause != status.Unknown && p.Length() >= minWait
		return !isAbnormal(w, p) && !explainsTimeout
	})
}

// mainPeriods returns the last notable period of a wait, preceded by the longest of the others.
func mainPeriods(w *status.Wait) []status.Period {
	periods := notablePeriods(w)
	if len(periods) < 2 {
		return periods
	}
	last := len(periods) - 1
	longest := slices.MaxFunc(periods[:last], func(a, b status.Period) int { return cmp.Compare(a.Length(), b.Length()) })
	return []status.Period{longest, periods[last]}
}

// otherPeriods says that a wait has more periods than its main ones, which would otherwise pass for all.
func (r Run) otherPeriods(w *status.Wait) []string {
	if len(mainPeriods(w)) == len(notablePeriods(w)) {
		return nil
	}
	return []string{text.T("past.others", "who", r.cursor.Trace().Name(w.Client))}
}

// cause returns the sentence that says why a client waited during a period.
func (r Run) cause(w *status.Wait, p status.Period) string {
	end := text.T("past.until.time", "at", p.To)
	if w.End == nil && p.To == w.To {
		end = text.T("past.until.end")
	}
	args := []any{"from", p.From, "end", end, "lock", r.lockName(w.Lock)}
	who := r.cursor.Trace().Name(w.Client)
	switch {
	case p.LacksMajority:
		return text.T("past.cause.minority", append(args, "who", who)...)
	case p.Vacant:
		return text.T("past.cause.vacant", append(args, "who", who)...)
	case p.Hindrance != status.Unhindered:
		return text.T("past.cause.owner."+p.Hindrance.String(), append(args, "who", who, "owner", r.names(p.Owners))...)
	}
	return r.obstacle(text, "past.cause.", w.Client, p.Obstacle, args...)
}

// period returns a sentence about a period of wait w, and one about the event at its end if the run shows one.
func (r Run) period(w *status.Wait, p status.Period) []string {
	t := r.cursor.Trace()
	sentences := []string{r.cause(w, p)}
	if p.Renewals > 1 && w.Culprit(p) != trace.NoNode {
		sentences = append(sentences, text.T("past.renewed", "who", t.Name(w.Culprit(p)), "n", p.Renewals, "from", p.From, "to", p.To))
	}
	for _, l := range slices.Backward(t.Summary().Landmarks) {
		isStalled := l.Node == w.Client && p.Cause == status.Stalled
		involved := isStalled || slices.Contains(p.Owners, l.Node)
		isNearEnd := p.From < l.At && l.At <= p.To && p.To.Sub(l.At) < minWait
		if !isNearEnd {
			continue
		}
		endsOutage := p.Cause == status.Unserved && t.Nodes[l.Node].Role == trace.Server
		faultMatters := involved || endsOutage
		e := r.cursor.At(l.Event)
		who := t.Name(l.Node)
		switch {
		case r.isRepair(l.Event): // it is no fault
		case l.Kind == trace.FaultMark && faultMatters:
			return append(sentences, text.T("past.end.fault", "at", l.At, "fault", story.FaultName(t.FaultOf(&e))))
		case l.Kind == trace.ReleasedMark && involved:
			return append(sentences, text.T("past.end.release", "at", l.At, "who", who))
		case p.Claim.Ends == trace.Forever: // no expiry removes it
		case l.Kind == trace.ExpiryMark && involved && e.Key != "":
			return append(sentences, text.T("past.end.lease", "at", l.At, "who", who))
		case l.Kind == trace.ExpiryMark && involved && fact.ExpiresFormerSession(t, l.Event):
			return append(sentences, text.T("past.end.former", "at", l.At, "who", who))
		case l.Kind == trace.ExpiryMark && involved:
			return append(sentences, text.T("past.end.session", "at", l.At, "who", who))
		}
	}
	return sentences
}
