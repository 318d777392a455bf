package scenarios

import (
	"context"
	"errors"
	"math"

	"lockstep/scenarios/internal/steps"
)

// Record runs a plan in the simulator and applies the moves, which must be sorted by At. If progress is not nil, it is called
// periodically with the number of events so far. A seed of 0 selects the scenario's seed.
//
// If the user has edited the lock, and the script cannot run as written, Record adds a move that lets the script adapt.
// For a plan with another lock and no moves, it adds the move that plays the run out.
func Record(ctx context.Context, p *Plan, seed uint64, moves []Move, progress func(events int)) (*Recording, error) {
	if p.OtherLock() != "" && len(moves) == 0 {
		return recordInTime(ctx, p, seed, nil, progress)
	}
	r, err := newRecorder(p, seed, moves, progress).record(ctx)
	if err != nil {
		return nil, err
	}
	if err := r.runControl(ctx, progress); err != nil {
		return nil, err
	}
	if !r.departsFromOriginal(ctx) {
		return r, nil
	}
	if len(moves) == 0 && r.scriptFailed {
		return Record(ctx, p, seed, []Move{AdaptAt(0)}, progress)
	}
	r.withdrawScriptText()
	return r, nil
}

// A recorder simulates a plan with exactly the given moves, and keeps the script's text even if the lock was edited.
type recorder struct {
	plan     *Plan
	extended *Plan // provides the clients; see [Plan.withActs]
	seed     uint64
	moves    []Move
	progress func(events int)

	maxEvents int // the run is abandoned once it has more
	idle      idleSearch
}

func newRecorder(p *Plan, seed uint64, moves []Move, progress func(events int)) *recorder {
	return &recorder{plan: p, extended: p.withActs(moves), seed: seed, moves: moves, progress: progress, maxEvents: math.MaxInt}
}

// record simulates the run. Two kinds of run show only later where they should have stopped, and are simulated again up to there.
func (c *recorder) record(ctx context.Context) (*Recording, error) {
	r, err := c.simulate(ctx)
	if c.idle.hasPassed {
		c.idle = idleSearch{stopAt: c.idle.lastSettled}
		return c.simulate(ctx)
	}
	if runaway, ok := errors.AsType[*runawayError](err); ok {
		return c.recordRunaway(ctx, runaway)
	}
	return r, err
}

// simulate runs the plan once. It returns no recording if [recorder.record] must run it again.
func (c *recorder) simulate(ctx context.Context) (*Recording, error) {
	stepped, err := newSteppedRun(c.extended.Setup(c.seed, true), c.plan)
	if err != nil {
		return nil, err
	}
	defer stepped.Close()
	r := &Recording{Plan: c.plan, Seed: c.plan.seed(c.seed), Moves: c.moves, Trace: c.plan.annotate(stepped.Trace())}

	holds := &holdWatch{isOver: true}
	if r.Driven() { // in any other run, the script decides when holders release
		holds = newHoldWatch(stepped)
	}
	observe := func() bool {
		r.boundaries.add(r.Trace.Len())
		holds.observe()
		c.idle.observe(stepped)
		return r.Trace.Len() <= c.maxEvents && !c.idle.hasPassed
	}
	err = stepped.runWithMoves(ctx, c.moves, observe, c.progress)
	if _, isRunaway := errors.AsType[*runawayError](err); isRunaway || c.idle.hasPassed {
		return nil, err
	}
	if stopped, ok := errors.AsType[*stoppedError](err); ok {
		r.Stopped = stopped.err
	} else if err != nil {
		return nil, err
	}

	r.Result = stepped.Result()
	r.Result.diverged = len(c.moves) > 0
	if r.Result.supplement.Overholds, err = c.plan.overholds(ctx, c.seed, holds.lapses, c.progress); err != nil {
		return nil, err
	}
	r.Questions = stepped.runner.questions(r.Result)
	r.Beats, r.retries = steps.Beats(r.Trace, r.drivingEvents()...)
	r.LeftOut = stepped.runner.skipped
	r.actions = stepped.simClock.log.actions
	r.scriptFailed = stepped.runner.failed || r.Stopped != nil
	return r, nil
}
