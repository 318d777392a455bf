package caveat

import (
	"context"
	"slices"

	"lockstep/scenarios"
)

// Only "until" and "wait" steps let time pass, so a step can fail merely because the effect of the previous one is still to
// come. This file finds such steps by running the script again with a wait, so the advice is known to work.

// Each trial repeats the run, so their number and size are limited.
const (
	maxTriedSteps    = 3
	maxTriedMessages = 100_000
)

// remedies lists the states to wait for, the shorter wait first. Only the second outlasts a session's timeout or a lease.
var remedies = []scenarios.ConditionState{scenarios.Settled, scenarios.Ended}

// describePrematureSteps returns a sentence for each step of a simulated run that has failed, and succeeds after a wait.
// It omits the steps that it has not tried when ctx is canceled.
func describePrematureSteps(ctx context.Context, p *scenarios.Plan, r *scenarios.Result) (all []string) {
	if r.OK() || p.Recipe == nil || r.Messages > maxTriedMessages {
		return nil
	}
	steps := failedSteps(p.Script, r)
	for _, step := range steps[:min(len(steps), maxTriedSteps)] {
		i := slices.IndexFunc(remedies, func(state scenarios.ConditionState) bool { return succeedsAfter(ctx, p, r, step, state) })
		if i >= 0 {
			all = append(all, messages.T("premature",
				"action", actionOf(step), "file", p.Scenario.Location(), "line", step.Pos.Line, "state", remedies[i].String()))
		}
	}
	return all
}

// failedSteps returns the steps of a script that have failed, apart from those that have a caveat as early steps.
func failedSteps(script []scenarios.ScriptStep, r *scenarios.Result) (failed []scenarios.ScriptStep) {
	for _, step := range script {
		isReported := slices.ContainsFunc(r.EarlySteps(), func(early scenarios.ScriptStep) bool { return early.Pos == step.Pos })
		if hasFailed(step, r) && !isReported {
			failed = append(failed, step)
		}
		failed = append(failed, failedSteps(step.Do, r)...)
	}
	return failed
}

// hasFailed reports whether a result has a failure of a step that takes no time.
func hasFailed(step scenarios.ScriptStep, r *scenarios.Result) bool {
	switch step.Kind {
	case scenarios.Check:
		return slices.Contains(r.FailurePositions(), step.Check.Pos)
	case scenarios.Release, scenarios.GiveUp, scenarios.Inject:
		return slices.Contains(r.FailurePositions(), step.Pos)
	}
	return false
}

// succeedsAfter reports whether waiting for a state repairs a step that has failed in r. A wait that is never over, or that makes
// something else fail, is no repair.
func succeedsAfter(ctx context.Context, p *scenarios.Plan, r *scenarios.Result, step scenarios.ScriptStep, state scenarios.ConditionState) bool {
	wait := scenarios.ScriptStep{Pos: step.Pos, Kind: scenarios.Until, Until: scenarios.Condition{State: state}}
	repaired := *p
	repaired.Script = withWait(p.Script, wait)
	trial, err := scenarios.RunInSimulator(ctx, &repaired, r.Seed)
	if err != nil || hasFailed(step, trial) {
		return false
	}
	known := r.FailurePositions()
	isNew := func(failure scenarios.Pos) bool { return !slices.Contains(known, failure) }
	return !slices.ContainsFunc(trial.FailurePositions(), isNew)
}

// withWait returns a copy of a script that has wait before the step with the same position.
func withWait(script []scenarios.ScriptStep, wait scenarios.ScriptStep) (edited []scenarios.ScriptStep) {
	for _, step := range script {
		if step.Pos == wait.Pos {
			edited = append(edited, wait)
		}
		step.Do = withWait(step.Do, wait)
		edited = append(edited, step)
	}
	return edited
}
