package check

import (
	"context"
	"reflect"

	"lockstep/scenarios"
)

// Reduction: repeated trials.
//
// Invariant: the grader reuses an outcome only if it held, and only for a trial with an equal plan and goal.
//
// Soundness: the search is deterministic, and within one grade it depends on nothing else but its limits. The timed run
// of a trial is not reused.
//
// Tests: TestOnlyEqualWorkloadsShareASearch, TestTrialsWithOtherGoalsAreSearched.

// heldTrials remembers the trials of one answer that have held. Several properties often share a workload, as fifo, no-herd
// and wakeup do in own-lock, and searching it again would find nothing new.
type heldTrials []heldTrial

type heldTrial struct {
	trial   scenarios.Trial
	outcome *LockVerdict
}

// run is like runTrialWithPlainNames, but returns the outcome of an earlier trial if t cannot add to it.
func (held *heldTrials) run(ctx context.Context, t scenarios.Trial, o Options) (*LockVerdict, error) {
	for _, earlier := range *held {
		if hasSameSearch(earlier.trial, t) && passesTimedRun(ctx, t) {
			return earlier.outcome, nil
		}
	}
	out, err := runTrialWithPlainNames(ctx, t, o)
	if err == nil && out.Holds() {
		*held = append(*held, heldTrial{t, out})
	}
	return out, err
}

// hasSameSearch reports whether two trials search the same states for the same violations.
func hasSameSearch(a, b scenarios.Trial) bool {
	return goalOf(a) == goalOf(b) && reflect.DeepEqual(a.Plan, b.Plan)
}

// passesTimedRun reports whether the answer passes the run that follows the trial's search, if it has one.
func passesTimedRun(ctx context.Context, t scenarios.Trial) bool {
	if t.Property != scenarios.NoHerd {
		return true
	}
	out := &LockVerdict{Result: &Result{}}
	return out.findHerd(ctx, t.Plan) == nil && out.Mistake == nil && out.Doubts == nil
}
