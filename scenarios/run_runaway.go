package scenarios

import (
	"context"
	"errors"
	"slices"

	"lockstep/scenarios/internal/steps"
	"lockstep/trace"
)

// The simulator gives up on a loop only after a million calls, because a long one may yet end. A run that keeps its events would
// by then have filled the memory with repetitions. So once such a run has stalled for long, a probe repeats it without keeping
// events. If the probe stops with an error before any client makes progress, the run stops with that error at once.

const (
	// stalledEvents is the number of events without a key event after which a run is probed.
	stalledEvents = 50_000
	// shownLoopEvents is the number of events after the last key event that the recording of a runaway loop keeps.
	shownLoopEvents = 100
)

// A runawayError is the error with which a run would stop, after many more events of the same loop.
type runawayError struct {
	error
	worthShowing int // the number of events up to the first few iterations
}

func (e *runawayError) Unwrap() error { return e.error }

// A probe is the outcome of the repetition of a run.
type probe struct {
	err       error // the error that stops the run, or nil
	keyEvents int   // the number of key events before that error
}

// checkRunaway returns a [*runawayError] if the run is in a loop that ends in an error. The moves are all those of the run.
func (p *Play) checkRunaway(ctx context.Context, moves []Move) error {
	t := p.Trace()
	if p.world == nil || !t.Kept() || p.runner.plan.hasParts() || slices.ContainsFunc(moves, Move.intervenes) {
		return nil // parts and interventions need their events, and have their own rules for loops
	}
	landmarks, since := t.Summary().Landmarks, 0
	if len(landmarks) > 0 {
		since = landmarks[len(landmarks)-1].Event
	}
	if t.Len()-since < stalledEvents {
		return nil
	}
	if p.probe == nil {
		var err error
		if p.probe, err = runProbe(ctx, p.runner.plan, p.runner.seed, moves); err != nil {
			return err
		}
	}
	if p.probe.err == nil || p.probe.keyEvents != len(landmarks) {
		return nil
	}
	return &stoppedError{&runawayError{p.probe.err, since + shownLoopEvents}}
}

// intervenes reports whether a move does more than mark where an edited lock diverges.
func (m Move) intervenes() bool {
	return m.Fault != nil || m.Pick != nil || m.Command != "" || m.Act != ""
}

func runProbe(ctx context.Context, p *Plan, seed uint64, moves []Move) (*probe, error) {
	play, err := newPlay(p.Setup(seed, false), p, false)
	if err != nil {
		return nil, err
	}
	defer play.Close()
	isPlayedOut := p.OtherLock() != "" // a move then follows the script
	err = play.runWithMoves(ctx, moves, func() bool { return !isPlayedOut || !play.runner.isScriptOver() }, nil)
	switch stopped, isStopped := errors.AsType[*stoppedError](err); {
	case isStopped:
		err = stopped.error
	case err != nil:
		return nil, err
	default: // a lenient script can skip to its end after a recipe has halted the world
		err = p.positionError(nil, play.world.world.Err())
	}
	t := play.Trace()
	isEffectOfError := func(l trace.Landmark) bool { return l.Mark == trace.FailedMark && l.At == t.End() }
	return &probe{err, len(slices.DeleteFunc(slices.Clone(t.Summary().Landmarks), isEffectOfError))}, nil
}

// recordRunaway records a run up to the first iterations of its runaway loop.
func recordRunaway(ctx context.Context, p *Plan, seed uint64, moves []Move, runaway *runawayError) (*Recording, error) {
	r, err := record(ctx, p, p, seed, moves, runaway.worthShowing, nil)
	if err != nil {
		return nil, err
	}
	notice := branchText.English().T("cutoff.runaway")
	r.Trace.Add(&trace.Event{At: r.Trace.End(), Kind: trace.Say, Node: trace.NoNode, Peer: trace.NoNode, Cause: -1, Text: notice})
	r.Beats, r.retries = steps.Beats(r.Trace)
	r.Stopped = runaway.error
	r.scriptFailed = true
	return r, nil
}
