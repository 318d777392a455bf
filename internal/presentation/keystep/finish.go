package keystep

import (
	"lockstep/internal/analysis/findings"
	"lockstep/scenarios"
)

// ofFinish returns the moment that the ending of a run is about. The picture stops there, because the rest of the step may
// remove the evidence.
func ofFinish(rec *scenarios.Recording, f *findings.Finish) Step {
	upTo := func(event int, reason string) Step {
		index := min(rec.StepOf(event), len(rec.Steps())-1)
		events := rec.Steps()[index]
		if event+1 < events.N {
			events = scenarios.Step{From: min(events.From, event), N: event + 1}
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
	case f.Stale != nil:
		return upTo(f.Stale.Event, "stale")
	case len(f.Successors) > 0:
		return upTo(f.Handover, "served")
	}
	return upTo(rec.Trace.Len()-1, "end")
}
