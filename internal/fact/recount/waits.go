package recount

import (
	"cmp"
	"slices"
	"time"

	"lockstep/internal/i18n"
	"lockstep/internal/status"
	"lockstep/trace"
	"lockstep/trace/story"
)

// minWait is the shortest wait that a summary mentions. A shorter one is just the round trips of an acquire.
const minWait = 100 * time.Millisecond

// gaveUp reports whether a stored reason is a timeout. Traces of every version record that only as this text.
func gaveUp(reason string) bool { return reason == i18n.Area("display").English().T("stored.gave_up") }

// waits tells the first deadlock, the longest wait, and one other wait that timed out or is stuck.
func (r Run) waits() (sentences []string) {
	waits := status.Waits(r.cursor.Trace())
	blocked, reason := BlockedClient(r.cursor.Trace())
	if waits == nil {
		return []string{reason}
	}
	for _, w := range waits {
		if i := slices.IndexFunc(w.Periods, func(p status.Period) bool { return p.Cause == status.Deadlocked && p.Length >= minWait }); i >= 0 {
			sentences = r.period(w, w.Periods[i])
			break
		}
	}
	slices.SortStableFunc(waits, func(a, b *status.Wait) int { return cmp.Compare(b.To-b.From, a.To-a.From) })
	second := slices.IndexFunc(waits, func(w *status.Wait) bool { return w.End == nil && w.Client == blocked || gaveUp(w.Reason) })
	for i, w := range waits {
		if i != second && (i > 0 || w.To.Sub(w.From) < minWait) {
			continue
		}
		sentences = append(sentences, text.T("past.wait."+ending(w), "who", r.cursor.Trace().Name(w.Client), "time", story.Span(w.To.Sub(w.From)),
			"at", w.To, "lock", r.lockName(w.Lock)))
		for _, p := range mainPeriods(w) {
			sentences = append(sentences, slices.DeleteFunc(r.period(w, p), func(s string) bool { return slices.Contains(sentences, s) })...)
		}
	}
	return sentences
}

func ending(w *status.Wait) string {
	switch {
	case w.End == nil:
		return "open"
	case w.End.Acquires():
		return "acquired"
	case w.End.New.Life == trace.Crashed:
		return "crashed"
	case gaveUp(w.Reason):
		return "timeout"
	}
	return "failed"
}

// mainPeriods returns the last period of a wait, preceded by the longest of the others.
func mainPeriods(w *status.Wait) []status.Period {
	periods := slices.DeleteFunc(slices.Clone(w.Periods), func(p status.Period) bool { return p.Cause == status.Unknown || p.Length < minWait })
	if len(periods) < 2 {
		return periods
	}
	slices.SortFunc(periods, func(a, b status.Period) int { return cmp.Compare(b.To, a.To) })
	return []status.Period{slices.MaxFunc(periods[1:], func(a, b status.Period) int { return cmp.Compare(a.Length, b.Length) }), periods[0]}
}

// period returns a sentence about a period of wait w, and one about the event at its end if the run shows one.
func (r Run) period(w *status.Wait, p status.Period) []string {
	t := r.cursor.Trace()
	sentences := []string{r.obstacle(text, "past.cause.", w.Client, p.Obstacle, "from", p.From, "to", p.To, "lock", r.lockName(w.Lock))}
	if p.Renewals > 1 && w.Culprit(p) != trace.NoNode {
		sentences = append(sentences, text.T("past.renewed", "who", t.Name(w.Culprit(p)), "n", p.Renewals, "from", p.From, "to", p.To))
	}
	for _, l := range slices.Backward(t.Summary().Landmarks) {
		involved := slices.Contains(p.Owners, l.Node) || l.Node == w.Client && p.Cause == status.Stalled
		if l.At <= p.From || l.At > p.To || p.To.Sub(l.At) >= minWait {
			continue
		}
		switch e, who := r.cursor.At(l.Event), t.Name(l.Node); {
		case l.Mark == trace.FaultMark && (involved && p.Cause != status.Held || p.Cause == status.Unserved && t.Nodes[l.Node].Role == trace.Server):
			return append(sentences, text.T("past.end.fault", "at", l.At, "fault", story.FaultName(t.FaultOf(&e))))
		case l.Mark == trace.ReleasedMark && involved:
			return append(sentences, text.T("past.end.release", "at", l.At, "who", who))
		case p.Claim.Ends == trace.Forever: // no expiry removes it
		case l.Mark == trace.ExpiryMark && involved && e.Key != "":
			return append(sentences, text.T("past.end.lease", "at", l.At, "who", who))
		case l.Mark == trace.ExpiryMark && involved:
			return append(sentences, text.T("past.end.session", "at", l.At, "who", who))
		}
	}
	return sentences
}
