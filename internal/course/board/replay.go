package board

import (
	"context"

	"lockstep/internal/record/recipelog"
	"lockstep/scenarios"
	"lockstep/trace"
)

// ReplayWithValues returns the asides of a recording, with the values of the recipe's lines between them. The values
// come from a second run, so that the search never pays for them. If that run differs, the values would not describe
// the recording, and it returns the recording's own asides and false.
func ReplayWithValues(rec *scenarios.Recording) (asides []recipelog.Aside, ok bool) {
	own, plan := rec.Trace.Asides, *rec.Plan
	if len(own) == 0 || len(plan.Recipe.Sources) == 0 {
		return own, false
	}
	var err error
	if plan.Recipe, err = plan.Recipe.WithValues(); err != nil {
		return own, false
	}
	again, err := scenarios.Record(context.Background(), &plan, rec.Seed, rec.Moves, nil)
	if err != nil {
		return own, false
	}
	if _, differ := trace.Difference(rec.Trace, again.Trace); differ {
		return own, false
	}
	return mergeValues(own, again.Trace.Asides)
}

// mergeValues inserts the values of a replay into the original asides. It keeps the originals, because the replay
// reaches the limit on computation at another line of an infinite loop.
func mergeValues(own, replayed []recipelog.Aside) (merged []recipelog.Aside, ok bool) {
	next := 0
	for _, a := range replayed {
		if a.IsValue() {
			merged = append(merged, a)
			continue
		}
		if next == len(own) || own[next].Kind != a.Kind || own[next].Node != a.Node {
			return own, false
		}
		merged = append(merged, own[next])
		merged[len(merged)-1].CallerLine = a.CallerLine // only the replay looks for it
		next++
	}
	if next < len(own) {
		return own, false
	}
	return merged, true
}
