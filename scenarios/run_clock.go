package scenarios

import (
	"cmp"
	"context"
	"errors"

	"lockstep/trace"
)

// A clock lets time pass while the script waits. The simulator must be stepped, whereas real servers run by themselves.
type clock interface {
	beginWait(*waitSpec)
	// advance lets some time pass. It may return before the wait is over.
	advance(context.Context, *waitSpec) (waitState, error)
	endWait(*waitSpec)
}

type waitState uint8

const (
	stillWaiting  waitState = iota
	waitSatisfied           // the condition holds, or the time is up
	waitAbandoned           // nothing is left that could satisfy it
)

// clockFor returns the clock for a run that nobody inspects between its steps.
func clockFor(b Backend, r *scriptRunner, l *limits) (clock, error) {
	switch b := b.(type) {
	case simulator:
		l.detectRunaways(nil)
		return &batchClock{simClock{runner: r, simulation: b.simulation()}, l}, nil
	case LiveBackend:
		return &realClock{b, r, l}, nil
	}
	return nil, errors.New("the backend must be a Simulation or a LiveBackend")
}

// A simClock advances the simulator by one step at a time.
type simClock struct {
	runner     *scriptRunner
	simulation *Simulation
	log        actionLog

	waitEnd         trace.Time // time at which the current "wait" step ends
	awaitedFailover bool       // the current wait has continued although the run was inactive; see [Simulation.isFailingOver]
}

func (c *simClock) beginWait(w *waitSpec) { c.waitEnd = c.simulation.world.Now().Add(w.duration) }

// advance delivers one message or fires one timer, unless the wait is over.
func (c *simClock) advance(_ context.Context, w *waitSpec) (waitState, error) {
	world := c.simulation.world
	if err := world.Err(); err != nil {
		return stillWaiting, err
	}
	if w.duration > 0 {
		if next, ok := world.NextAt(); !ok || next > c.waitEnd {
			world.Advance(c.waitEnd)
			return waitSatisfied, nil
		}
	} else if c.isInactive(w) || c.runner.pollsForever(w) {
		return waitAbandoned, nil
	}
	events, before := world.Trace().Len(), world.Now()
	if !world.Step() {
		return waitAbandoned, nil
	}
	c.log.noteStep(world, events, before)
	return stillWaiting, nil
}

// isInactive reports whether the simulation has become inactive, so that the awaited condition will never hold.
func (c *simClock) isInactive(w *waitSpec) bool {
	if w.event > 0 {
		return c.simulation.stalled()
	}
	if !c.simulation.quiescent() {
		return false
	}
	if c.runner.mode.has(driven) && c.simulation.isFailingOver() { // other runs keep their released length
		c.awaitedFailover = true
		return false
	}
	return true
}

// endWait logs a "wait" step, an "until: event" step or a failover, because only those advance an inactive world.
func (c *simClock) endWait(w *waitSpec) {
	if w.duration > 0 || w.event > 0 || c.awaitedFailover {
		c.markPosition(&ScriptStep{Kind: Wait})
	}
	c.awaitedFailover = false
}

// A batchClock is a faster simClock that logs no actions. It delivers the messages in flight in batches, unless the script
// must see each step, for example to check an invariant.
type batchClock struct {
	simClock
	limits *limits
}

func (c *batchClock) advance(ctx context.Context, w *waitSpec) (waitState, error) {
	state, err := c.simClock.advance(ctx, w)
	seesEachStep := !w.canDrain || len(c.runner.invariants) > 0 || c.runner.isInPart()
	if err == nil && state == stillWaiting && !seesEachStep {
		c.limits.stepsLeft -= c.simulation.world.Drain(c.limits.stepsLeft)
	}
	return state, err
}

func (*batchClock) endWait(*waitSpec) {}

// A realClock waits for real servers.
type realClock struct {
	backend LiveBackend
	runner  *scriptRunner
	limits  *limits
}

func (*realClock) beginWait(*waitSpec) {}
func (*realClock) endWait(*waitSpec)   {}

// advance blocks until the wait is over.
func (c *realClock) advance(ctx context.Context, w *waitSpec) (waitState, error) {
	if w.duration > 0 {
		return waitSatisfied, c.backend.RunFor(ctx, w.duration)
	}
	var polling bool
	var limitErr error
	satisfied, err := c.backend.RunUntil(ctx, func() bool {
		c.runner.checkInvariants()
		limitErr = c.limits.checkEvents()
		polling = c.runner.pollsForever(w)
		return limitErr != nil || polling || w.until != nil && w.until()
	})
	if satisfied && !polling {
		return waitSatisfied, cmp.Or(err, limitErr)
	}
	return waitAbandoned, cmp.Or(err, limitErr)
}
