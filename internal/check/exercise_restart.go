package check

import (
	"context"
	"slices"

	"lockstep/scenarios"
)

// A client that restarts has the same name, but a new session. Until the old session expires, its znodes remain, and a lock
// that mistakes one of them for its own loses it without notice. No exercise asks an answer to survive that, so it is a note.

// restartStates limits the search of [LockVerdict.tryRestart], which is breadth-first, so that it adds little to a grade's time.
const restartStates = 1000

// tryRestart searches the runs of two clients, one of which restarts. The result is the note for a right answer, or nil if the
// search finds no failing run with a restart.
func (out *LockVerdict) tryRestart(ctx context.Context, p *scenarios.Plan, o Options) (notes []string, _ error) {
	if !needsRestartSearch(p) {
		return nil, nil
	}
	o.MostStates = min(o.MostStates, restartStates)
	f, err := findFailureAfter(ctx, Restart, p, 2, o)
	if f == nil {
		return nil, err
	}
	out.restartFailure = f
	return []string{restartNote(f)}, nil
}

// findFailureAfter searches the runs in which each client holds the lock once, with one fault of the given kind. It returns
// nil unless it finds a failing run that has the fault.
func findFailureAfter(ctx context.Context, fault Fault, p *scenarios.Plan, clients int, o Options) (*Counterexample, error) {
	o.Budget = Budget{}
	o.Budget[fault] = 1
	o.Runs = -1
	o.findRescue = false
	o.skipVariants = true
	acquire, release := firstRound(p)
	job := []scenarios.JobTask{acquire, {Does: "hold"}, release}
	plan := unscripted(p, slices.Repeat([][]scenarios.JobTask{job}, clients)...)
	plan.Exercise.Breaks = nil
	plan.Exercise.Again = 0
	trial, err := runTrial(ctx, scenarios.Trial{Property: scenarios.Exclusion, Plan: plan}, o)
	if err != nil || !trial.hasMistake() || trial.Mistake.suffered.Budget[fault] == 0 {
		return nil, err
	}
	return trial.Mistake, nil
}

// restartNote claims two holders only if the run has them. The search stops at its first failure, which may be another.
func restartNote(f *Counterexample) string {
	if f.Kind == TooManyHolders {
		return gradeText.T("note.restart.holders")
	}
	return gradeText.T("note.restart.lock")
}

// needsRestartSearch reports whether the exercise asks a lock with sessions to survive a crash, but not a restart.
func needsRestartSearch(p *scenarios.Plan) bool {
	if p.Exercise.Combined == nil || !serviceOf(p).Sessions {
		return false
	}
	faults := allFaults(p).Budget
	return faults[Crash] > 0 && faults[Restart] == 0
}
