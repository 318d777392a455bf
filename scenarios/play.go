package scenarios

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"lockstep/sim"
	"lockstep/trace"
	"lockstep/trace/fault"
	"lockstep/trace/tracefile"
)

// Play is a run that is taken one step at a time. In the simulated world it can be cloned between any
// two steps: it is what a person steps through, and branches off.
type Play struct {
	world *Simulation // nil if the world has a time of its own; then a step lasts until the script can go on
	live  LiveBackend // that world
	run   *runner
	// progress, if there is one, is told now and then how many events there are.
	progress func(events int)

	wait *waiting   // what the script waits for; nil: it has to be asked
	wake trace.Time // when a pause of the script is over
	acts []act      // everything that was done to the world so far

	since trace.Time // of the newest event or act: what happened after it left no trace
	loose int        // steps since then that could not be told from the next by their time
}

// NewPlay begins a run. A seed of 0 is the scenario's own.
func NewPlay(p *Plan, seed uint64) (*Play, error) { return newPlay(p.Setup(seed, true), p, true) }

// newPlay begins a run in a world of its own. Without histories it cannot be cloned, and takes much
// less memory.
func newPlay(s Setup, p *Plan, histories bool) (*Play, error) {
	w, err := Simulate(s, histories)
	if err != nil {
		return nil, err
	}
	play, err := playIn(w, p, s.Seed)
	if err != nil {
		w.Close()
		return nil, err
	}
	play.run.act = play.act
	return play, nil
}

// playIn begins a run in a world.
func playIn(b Backend, p *Plan, seed uint64) (*Play, error) {
	r, err := newRunner(p, b, seed)
	if err != nil {
		return nil, err
	}
	play := &Play{run: r}
	switch b := b.(type) {
	case interface{ simulation() *Simulation }:
		play.world = b.simulation()
	case LiveBackend:
		play.live = b
	default:
		return nil, errors.New("the backend must be a Simulation or a LiveBackend")
	}
	return play, nil
}

// Clone gives an independent run with the same past. Left alone, it goes on exactly as the
// original would.
func (p *Play) Clone() *Play {
	c := *p
	c.world = p.world.Clone()
	c.run = p.run.clone(c.world)
	c.run.act = c.act
	c.wait = nil // it is a question about the original's world
	c.acts = slices.Clip(p.acts)
	return &c
}

// Trace is what has happened.
func (p *Play) Trace() *trace.Trace { return p.run.b.Trace() }

// Step takes one step of the script or of the world. It reports false when the run is over.
func (p *Play) Step() (bool, error) { return p.step(context.Background()) }

func (p *Play) step(ctx context.Context) (bool, error) {
	p.run.judge()
	if moved, err := p.script(); moved || err != nil {
		return moved, err
	}
	switch {
	case p.wait.over:
		return false, nil
	case p.live != nil:
		return true, p.goOn(ctx)
	case p.world.world.Broken() != nil:
		return false, p.run.at(p.wait.step, p.world.world.Broken())
	case p.wait.pause > 0 && p.awake():
		p.world.world.Advance(p.wake)
		p.resolve(true)
	case p.wait.pause == 0 && p.rested() || !p.proceed():
		p.resolve(false)
	}
	return true, nil
}

// drain takes up to limit steps that the script need not observe, and returns their number.
func (p *Play) drain(limit int) int {
	if p.world == nil || p.wait == nil || !p.wait.drains || len(p.run.always) > 0 || p.run.act != nil {
		return 0
	}
	return p.world.world.Drain(limit)
}

// goOn lets a world with a time of its own go on until the script can.
func (p *Play) goOn(ctx context.Context) error {
	w, held := p.wait, true
	var err, tooLong error
	if w.pause > 0 {
		err = p.live.RunFor(ctx, w.pause)
	} else {
		held, err = p.live.RunUntil(ctx, func() bool {
			p.run.judge()
			tooLong = p.bounded()
			return tooLong != nil || w.until != nil && w.until()
		})
	}
	if err = cmp.Or(err, tooLong); err != nil {
		return p.run.at(w.step, err)
	}
	p.resolve(held)
	return nil
}

// mostEvents bounds a run whose events are kept: more would fill the memory, and no file has room for them.
// Tests lower it.
var mostEvents = tracefile.MostEvents

// bounded says how many events there are, and why there must not be more, nil if there may.
func (p *Play) bounded() error {
	events := p.Trace().Len()
	if p.progress != nil {
		p.progress(events)
	}
	if p.Trace().Kept() && events > mostEvents {
		return fmt.Errorf("the run has more than %g million events, too many to keep; use smaller parameters, or use lockstep run --quiet to count events without storing them",
			float64(mostEvents)/1e6)
	}
	return nil
}

// awake reports whether nothing is left to happen before the pause of the script is over.
func (p *Play) awake() bool {
	at, ok := p.world.world.NextAt()
	return !ok || at > p.wake
}

// rested reports whether the world will not bring what the script waits for.
func (p *Play) rested() bool {
	if p.wait.event > 0 {
		return p.world.stalled()
	}
	return p.world.rested()
}

// Choices are the steps of the world that could come next, once the script has said what it
// has to say. There are none when the run is over.
func (p *Play) Choices() ([]sim.Choice, error) {
	for {
		moved, err := p.script()
		if err != nil {
			return nil, err
		}
		if !moved {
			break
		}
	}
	if p.wait.over {
		return nil, nil
	}
	return p.world.world.Choices(), nil
}

// Take lets a choice of the person's happen, instead of what is due first. It must be one that
// Choices has given since the last step.
func (p *Play) Take(c sim.Choice) {
	name := p.Trace().Name
	p.act(&Step{Kind: Take, Pick: Pick{name(c.Node), name(c.From)}}, func() error {
		p.world.world.Take(c)
		return nil
	})
}

// Inject breaks or mends something now.
func (p *Play) Inject(f fault.Fault) error {
	return p.act(&Step{Kind: Inject, Fault: f}, func() error { return p.world.Inject(f) })
}

// Move does what a person wants at this point. From now on the script puts up with what it did not
// expect; after a fault it neither tells nor asks anything more.
func (p *Play) Move(m Move) error {
	p.run.lenient = true
	p.run.silent = p.run.silent || m.Pick == nil
	p.run.completes = p.run.completes || m.Complete
	if m.silences() && !m.Complete {
		return nil
	}
	if p.wait != nil && p.wait.over { // not any more
		p.wait, p.run.ended = nil, false
	}
	if m.Complete {
		return nil
	}
	if m.Fault != nil {
		return p.Inject(*m.Fault)
	}
	if _, err := p.Choices(); err != nil { // the script goes first
		return err
	}
	return p.act(&Step{Kind: Take, Pick: *m.Pick}, func() error { return p.world.Take(*m.Pick) })
}

// Result says what the run came to so far, and how the expectations ended that were due.
func (p *Play) Result() *Result {
	if p.run.ended {
		return p.run.clone(p.run.b).finish()
	}
	r := p.run.result()
	r.Expectations = append(r.Expectations, p.run.done...)
	return r
}

// Close ends the run's coroutines.
func (p *Play) Close() { p.run.b.Close() }

// script takes the next step of the script, if it need not wait for the world. It reports whether
// there was one.
func (p *Play) script() (bool, error) {
	if p.wait == nil {
		w, err := p.run.next()
		if w == nil {
			return err == nil, err
		}
		if p.wait = w; w.pause > 0 && p.wake == 0 && p.world != nil {
			p.wake = p.world.world.Now().Add(w.pause)
		}
	}
	if p.wait.until != nil && p.wait.until() {
		p.resolve(true)
		return true, nil
	}
	return false, nil
}

func (p *Play) resolve(held bool) {
	// Only a pause, or waiting for an event, lets the world go on when it rests.
	if p.run.act != nil && (p.wait.pause > 0 || p.wait.event > 0) {
		p.mark(&Step{Kind: Wait})
	}
	p.run.resolve(*p.wait, held)
	p.wait, p.wake = nil, 0
}
