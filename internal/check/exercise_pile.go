package check

import (
	"context"

	"lockstep/scenarios"
)

// statesAfterPiledTrial limits the trials that follow one which has stopped at a pile. They would all meet the same pile, and only
// a violation can still change the grade.
const statesAfterPiledTrial = 500

// findLonePile returns a failed outcome if a client that has the lock to itself keeps adding to the server, and otherwise nil. The
// trials cannot show that, because contention among their clients could explain the pile.
func findLonePile(ctx context.Context, p *scenarios.Plan, o Options) (*LockVerdict, error) {
	if !p.UsesLock() {
		return nil, nil
	}
	acquire, release := firstRound(p)
	alone, err := Plan(unscripted(p, []scenarios.JobTask{acquire, release}), 0)
	if err != nil {
		return nil, err
	}
	o.Budget = Budget{}
	o.MostStates = min(o.MostStates, statesAfterPiledTrial)
	o.findRescue = false
	o.piledUp = true // only a violation counts, so the height of a harmless pile does not matter
	r, err := Search(ctx, alone, o)
	if err != nil || r.Mistake == nil || r.Mistake.symptom != pilesUp {
		return nil, err
	}
	out := &LockVerdict{Result: r, Plan: alone, Property: scenarios.Progress}
	if p.Exercise.Stages != nil {
		out.Stages = []Status{Fail}
	}
	return out, nil
}
