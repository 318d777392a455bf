package playback

import (
	"slices"

	"lockstep/internal/analysis/fact"
	"lockstep/internal/analysis/hindsight"
	"lockstep/scenarios"
	"lockstep/trace"
)

// Real servers close their clients' connections one by one, and each loss begins a step. Links count those steps, so they stay.
// But stepping stops only at the last of such a series, which describes all of it.

// IsPassedOver reports whether stepping skips the step with an index, because the next one describes it too.
func IsPassedOver(rec *scenarios.Recording, index int) bool {
	return onlyLosesConnections(rec, index) && onlyLosesConnections(rec, index+1)
}

// Shown returns the events to show for the step with an index. They include those of the steps that were passed over before it.
func Shown(rec *scenarios.Recording, index int) scenarios.Stop {
	first := index
	for IsPassedOver(rec, first-1) {
		first--
	}
	stops := rec.Stops()
	if first == index {
		return stops[index]
	}
	return scenarios.Stop{From: stops[first].From, N: stops[index].N}
}

// connectionLosses lists the kinds of fact that report a lost connection, or warn of it.
var connectionLosses = []*fact.Kind{fact.ConnectionBreaks, fact.DroppedWithNoLeader, fact.ConnectionTimesOut, fact.HoldsDisconnected}

// onlyLosesConnections reports whether a real run has a step with an index, and that step reports nothing but lost connections.
func onlyLosesConnections(rec *scenarios.Recording, index int) bool {
	stops := rec.Stops()
	if index < 0 || index >= len(stops) || !hindsight.Applies(rec.Trace) {
		return false
	}
	step, c := stops[index], rec.Trace.Cursor()
	if len(step.Answers) > 0 || !hasSessionUpdate(c, step) {
		return false
	}
	c.Seek(step.N)
	facts := fact.Select(fact.Step(c, step.From, step.From, nil))
	saysMore := func(f fact.Fact) bool { return !slices.Contains(connectionLosses, f.Kind) }
	return len(facts) > 0 && !slices.ContainsFunc(facts, saysMore)
}

// hasSessionUpdate is a cheap test that rules out most steps.
func hasSessionUpdate(c *trace.Cursor, step scenarios.Stop) bool {
	return step.From < step.N && c.At(step.From).Kind == trace.SessionUpdate
}
