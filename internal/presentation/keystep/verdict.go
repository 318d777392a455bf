package keystep

import (
	"slices"

	"lockstep/internal/analysis/fact"
	"lockstep/internal/analysis/realverdict"
	"lockstep/scenarios"
	"lockstep/trace"
)

// ofVerdict returns the moment that the verdict of real servers is about.
func ofVerdict(rec *scenarios.Recording) Step {
	if isJudgedAtEnd(rec) {
		end := rec.Trace.Len()
		return Step{Index: len(rec.Steps()) - 1, Events: scenarios.Step{From: end, End: end}, reason: "end"}
	}
	step := ofRun(rec)
	successions := fact.Successions(rec.Trace)
	if len(successions) == 0 || !rec.Result.Verdict.IsTimed() || slices.Contains(damages, step.reason) {
		return step
	}
	last := successions[len(successions)-1]
	if hasServerFaultAfter(rec.Trace, last.Event) {
		return step
	}
	index := rec.StepOf(last.Event)
	step = Step{Index: index, Events: rec.Steps()[index], reason: "leader", who: rec.Trace.Name(last.Who[0])}
	if last.Kind == fact.Promoted {
		step.reason = "master"
	}
	return step
}

// hasServerFaultAfter reports whether a server has another fault after an event, other than its recovery.
func hasServerFaultAfter(t *trace.Trace, event int) bool {
	c := t.Cursor()
	return slices.ContainsFunc(t.Summary().Landmarks, func(l trace.Landmark) bool {
		if l.Kind != trace.FaultMark || l.Event < event || t.Nodes[l.Node].Role != trace.Server {
			return false
		}
		return !t.FaultOf(new(c.At(l.Event))).EndsFault()
	})
}

// damages lists the reasons that matter more than a change of leader.
var damages = []string{"lost", "rejected", "conflict", "failed"}

// isJudgedAtEnd reports whether a verdict is about the state in which the real run has ended. That is so if the run has differed from
// the simulated one, or is a counterexample. Either stops at the decisive event.
func isJudgedAtEnd(rec *scenarios.Recording) bool {
	v := rec.Result.Verdict
	switch {
	case !v.Agrees():
		return true
	case v.IsTimed(), rec.Findings().Ending != nil:
		return false
	}
	isOrdinary := func(o realverdict.Observation) bool {
		return o.Kind == realverdict.Acquired || o.Kind == realverdict.Lockless
	}
	return len(v.Observations) == 0 || !isOrdinary(v.Observations[0])
}

// BeforeFirstFault returns the index of the step before the one that injects the run's first fault, or 0 if there is none.
func BeforeFirstFault(rec *scenarios.Recording) int {
	event, ok := fact.FirstFault(rec.Trace)
	if !ok {
		return 0
	}
	return max(0, rec.StepOf(event)-1)
}
