package releasecost

import (
	"slices"

	"lockstep/scenarios"
	"lockstep/trace"
)

// Summarizes reports whether the bars belong in the summary of a run, because its result is its cost: a chosen number of
// clients take turns, and nothing goes wrong.
func Summarizes(rec *scenarios.Recording) bool {
	isIncident := func(l trace.Landmark) bool {
		return l.Kind == trace.FaultMark || l.Kind == trace.ExpiryMark || l.Kind == trace.ViolationMark
	}
	scales := rec.Plan.Scenario.HasClientCount() && HasTrend(rec.Trace)
	takesTurns := rec.Result.MaxHolders == 1 && len(rec.Result.Waiting) == 0
	return scales && takesTurns && !slices.ContainsFunc(rec.Trace.Summary().Landmarks, isIncident)
}
