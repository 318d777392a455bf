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
	// stalledEventsPerNode adds to that, because one release can wake every client.
	stalledEventsPerNode = 20
	// shownLoopEvents is the number of events after the last key event that the recording of a runaway loop keeps.
	shownLoopEvents = 100
)

// A runawayError is the error with which a run would stop, after many more events of the same loop.
type runawayError struct {
	err          error
	worthShowing int // the number of events up to the first few iterations
}

func (e *runawayError) Error() string { return e.err.Error() }
func (e *runawayError) Unwrap() error { return e.err }

// A runawaySearch decides when a run is probed.
type runawaySearch struct {
	isEnabled bool
	moves     []Move // all those of the run
	probedAt  int    // the number of events at the latest probe
}

// detectRunaways enables probes for a simulated run with the given moves. Parts and interventions need their events, and have
// their own rules for loops.
func (l *limits) detectRunaways(moves []Move) {
	intervenes := slices.ContainsFunc(moves, func(m Move) bool { return !m.isEditMarker() })
	l.runaway.isEnabled = l.runner.backend.Trace().Kept() && !l.runner.plan.hasParts() && !intervenes
	l.runaway.moves = moves
}

// checkRunaway returns a [*runawayError] if the run is in a loop that ends in an error.
func (l *limits) checkRunaway(ctx context.Context) error {
	if !l.runaway.isEnabled {
		return nil
	}
	t := l.runner.backend.Trace()
	since := 0 // the last key event
	if landmarks := t.Summary().Landmarks; len(landmarks) > 0 {
		since = landmarks[len(landmarks)-1].Event
	}
	// A probe starts from the beginning, so the run must double in length before the next.
	if t.Len()-since < stalledEvents+stalledEventsPerNode*len(t.Nodes) || t.Len() < 2*l.runaway.probedAt {
		return nil
	}
	l.runaway.probedAt = t.Len()
	loopErr, err := l.probe(ctx)
	if err != nil || loopErr == nil {
		return err
	}
	return &stoppedError{&runawayError{loopErr, since + shownLoopEvents}}
}

// probe repeats the run without keeping its events, and returns the error that stops it before its next key event, if any.
func (l *limits) probe(ctx context.Context) (loopErr, err error) {
	plan, kept := l.runner.plan, l.runner.backend.Trace()
	again, err := newSteppedRun(plan.Setup(l.runner.seed, false), plan)
	if err != nil {
		return nil, err
	}
	defer again.Close()
	t := again.Trace()
	isPlayedOut := plan.OtherLock() != ""
	isUndecided := func() bool {
		hasProgressed := len(t.Summary().Landmarks) > len(kept.Summary().Landmarks)
		awaitsFinish := isPlayedOut && again.runner.isScriptOver()
		return !hasProgressed && !awaitsFinish && t.Len() <= maxEvents
	}
	err = again.runWithMoves(ctx, l.runaway.moves, isUndecided, func(int) { l.reportProgress() }) // the caller may cancel the run there
	switch stopped, isStopped := errors.AsType[*stoppedError](err); {
	case isStopped:
		return stopped.err, nil
	case err != nil:
		return nil, err
	}
	return plan.positionError(nil, again.simulation.world.Err()), nil // a recipe's error is also a key event
}

// recordRunaway records a run up to the first iterations of its runaway loop.
func (c *recorder) recordRunaway(ctx context.Context, runaway *runawayError) (*Recording, error) {
	c.maxEvents = runaway.worthShowing
	c.progress = nil
	r, err := c.simulate(ctx)
	if err != nil {
		return nil, err
	}
	notice := branchText.English().T("cutoff.runaway")
	r.Trace.Add(&trace.Event{At: r.Trace.End(), Kind: trace.Say, Node: trace.NoNode, Peer: trace.NoNode, Cause: -1, Text: notice})
	r.Beats, r.retries = steps.Beats(r.Trace)
	r.Stopped = runaway.err
	r.scriptFailed = true
	return r, nil
}
