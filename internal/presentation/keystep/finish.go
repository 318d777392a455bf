package keystep

import (
	"slices"

	"lockstep/internal/analysis/findings"
	"lockstep/scenarios"
	"lockstep/trace"
)

// ofFinish returns the moment that the ending of a run is about. The picture stops there, because the rest of the step may
// remove the evidence.
func ofFinish(rec *scenarios.Recording, f *findings.Finish) Step {
	upTo := func(event int, reason string) Step {
		index := min(rec.StopOf(event), len(rec.Stops())-1)
		events := rec.Stops()[index]
		if event+1 < events.N {
			events = scenarios.Stop{From: min(events.From, event), N: event + 1}
		}
		return Step{Index: index, Events: events, reason: reason}
	}
	switch {
	case f.Finding.Kind == findings.LostUpdate:
		return upTo(f.Finding.Event, "lost")
	case f.Finding.Kind == findings.Exclusion:
		return upTo(f.Finding.Event, "conflict")
	case f.Kind == findings.BlockedUntil:
		step := upTo(f.Stall.Event-1, "waiting")
		step.count = len(f.Stall.Waiters)
		return step
	case f.Kind == findings.Recovered && len(f.Served) > 0:
		return upTo(firstService(rec.Trace, f.Served), "served")
	}
	return upTo(rec.Trace.Len()-1, "end")
}

// firstService returns the event at which the first of the served clients acquires the lock. That client may also have held it
// before the fault, so the search goes back from the end only until it has met all of them.
func firstService(t *trace.Trace, served []string) int {
	seen := map[trace.Node]bool{}
	for _, l := range slices.Backward(t.Summary().Landmarks) {
		if l.Mark != trace.AcquiredMark {
			continue
		}
		seen[l.Node] = true
		if len(seen) == len(served) && t.Name(l.Node) == served[0] {
			return l.Event
		}
	}
	return t.Len() - 1
}
