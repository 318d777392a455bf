package scenarios

import (
	"context"
	"fmt"

	"lockstep/sim"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// A steppedRun is a simulated execution that its caller can inspect between steps, and change with moves. Recordings,
// what-ifs and the simulated shell are built on it.
type steppedRun struct {
	execution
	simulation *Simulation
	simClock   *simClock // the execution's clock
	driver     driver
	movesMade  int // by a whatIf
	idle       idleSearch
}

// A driver takes a steppedRun to its end and applies the moves: a [whatIf] for a scenario, and a [shellRun] for a shell session.
// It calls atBoundary at each step boundary, before any move there, and stops early if that returns false.
type driver interface {
	replay(ctx context.Context, moves []Move, atBoundary func() bool) error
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
	sr := &steppedRun{runner: r, clock: c, limits: &limits{runner: r}, simulation: w, simClock: c}
	sr.driver = whatIf{sr}
	return sr, nil
}

// runWithMoves lets the driver complete the run. progress may be nil.
func (sr *steppedRun) runWithMoves(ctx context.Context, moves []Move, atBoundary func() bool, progress func(events int)) error {
	sr.limits.progress = append(sr.limits.progress, progress)
	return sr.driver.replay(ctx, moves, atBoundary)
}

// A whatIf runs a script, and applies each move, such as a user's fault, at its event number.
type whatIf struct{ *steppedRun }

func (w whatIf) replay(ctx context.Context, moves []Move, atBoundary func() bool) error {
	w.limits.detectRunaways(moves)
	for {
		if err := w.limits.check(ctx); err != nil {
			return err
		}
		for {
			if !atBoundary() {
				return nil
			}
			if len(moves) == 0 || w.Trace().Len() < moves[0].At {
				break
			}
			if err := w.Move(moves[0]); err != nil {
				return err
			}
			moves = moves[1:]
			w.movesMade++
		}
		more, err := w.step(ctx)
		if err != nil {
			return &stoppedError{err}
		}
		if !more {
			return unreachedMoveError(moves, w.Trace().Len())
		}
	}
}

// Trace returns the events so far.
func (sr *steppedRun) Trace() *trace.Trace { return sr.simulation.Trace() }

// Choices runs the script until it has to wait, and returns the simulator steps that could happen next. There are none
// when the run is over.
func (sr *steppedRun) Choices() ([]sim.Choice, error) {
	for {
		moved, err := sr.stepScript()
		if err != nil {
			return nil, err
		}
		if !moved {
			break
		}
	}
	if sr.wait.runOver {
		return nil, nil
	}
	return sr.simulation.world.Choices(), nil
}

// Inject injects a fault or a recovery immediately.
func (sr *steppedRun) Inject(f fault.Fault) error {
	return sr.simClock.recordAction(&ScriptStep{Kind: Inject, Fault: f}, func() error { return sr.runner.applyFault(f) })
}

// Move applies a user's move at the current point. From then on, script steps that are not possible wait or are
// skipped. Any move other than a Pick also turns off narration and questions.
func (sr *steppedRun) Move(m Move) error {
	if m.Command != "" {
		return fmt.Errorf("%s: only a shell session can have commands", quote(m.Command))
	}
	if sr.runner.plan.Scenario.isShell && m.drives() {
		return fmt.Errorf("%s: a shell session has no script, so it cannot be driven", quote(m.String()))
	}
	if sr.runner.mode.has(driven) {
		if m.isEditMarker() { // there is no script to adapt to the edited lock
			return nil
		}
		m.Drives = m.Fault != nil
	}
	if err := sr.runner.enter(m.mode()); err != nil {
		return err
	}
	if m.drives() {
		return sr.drive(m)
	}
	if m.isEditMarker() && !m.Complete {
		return nil
	}
	if sr.wait != nil && sr.wait.runOver { // resume the finished run
		sr.wait, sr.runner.ended = nil, false
	}
	if m.Complete {
		return nil
	}
	if m.Fault != nil && m.Lasting {
		return sr.injectLasting(*m.Fault)
	}
	if m.Fault != nil {
		return sr.Inject(*m.Fault)
	}
	if _, err := sr.Choices(); err != nil { // let the script run first
		return err
	}
	return sr.simClock.recordAction(&ScriptStep{Kind: Take, Pick: *m.Pick}, func() error { return sr.simulation.Take(*m.Pick) })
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
