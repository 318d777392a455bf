package scenarios

import (
	"context"

	"lockstep/sim"
	"lockstep/trace"
)

// A steppedRun is a simulated execution that its caller can inspect between steps, and change with moves. Recordings,
// what-ifs and the simulated shell are built on it.
type steppedRun struct {
	execution
	simulation *Simulation
	simClock   *simClock // the execution's clock
	shell      *shellRun // nil unless the run is a shell session
}

// newSteppedRun starts a run in a new simulation.
func newSteppedRun(s Setup, p *Plan) (*steppedRun, error) {
	if p.Scenario.isShell {
		shell, err := simulateShell(s, p)
		return shell.stepped, err
	}
	return simulateSteps(s, p)
}

func simulateSteps(s Setup, p *Plan) (*steppedRun, error) {
	w, err := Simulate(s)
	if err != nil {
		return nil, err
	}
	r, err := newScriptRunner(p, w, s.Seed)
	if err != nil {
		w.Close()
		return nil, err
	}
	c := &simClock{runner: r, simulation: w}
	r.actionHook = c.recordAction
	return &steppedRun{runner: r, clock: c, limits: &limits{runner: r}, simulation: w, simClock: c}, nil
}

// runWithMoves completes the run, and applies each move at its event number. It calls observe at each step boundary, before
// any move there, and returns early if the result is false. progress may be nil.
func (sr *steppedRun) runWithMoves(ctx context.Context, moves []Move, observe func() bool, progress func(events int)) error {
	if sr.shell != nil { // it has commands instead of a script
		return sr.shell.replay(ctx, moves, observe)
	}
	sr.whatIf = &whatIf{run: sr, pending: moves, observe: observe}
	sr.limits.progress = append(sr.limits.progress, progress)
	sr.limits.detectRunaways(moves)
	switch err := sr.run(ctx); err {
	case errSeenEnough:
		return nil
	case nil:
		return sr.whatIf.checkAllReached()
	default:
		return err
	}
}

// Trace returns the events so far.
func (sr *steppedRun) Trace() *trace.Trace { return sr.simulation.Trace() }

// Choices runs the script until it has to wait, and returns the simulator steps that could happen next. There are none
// when the run is over.
func (sr *steppedRun) Choices() ([]sim.Choice, error) {
	for {
		advanced, err := sr.stepScript()
		if err != nil {
			return nil, err
		}
		if !advanced {
			break
		}
	}
	if sr.wait.runOver {
		return nil, nil
	}
	return sr.simulation.world.Choices(), nil
}

// Result returns the results so far, including the expectations that have been evaluated.
func (sr *steppedRun) Result() *Result {
	if sr.runner.ended {
		return sr.runner.clone(sr.runner.backend).finish()
	}
	r := sr.runner.result()
	r.Expectations = append(r.Expectations, sr.runner.expectations...)
	return r
}

// Close closes the run's backend, which stops the coroutines of simulated clients.
func (sr *steppedRun) Close() { sr.runner.backend.Close() }
