package scenarios

import (
	"context"
	"errors"
	"fmt"
	"sync"

	"lockstep/trace"
)

// A recording that was loaded from a file or created by NewRecording has only a trace. Branching requires running the
// plan again in the simulator, and is valid only if that reproduces the recorded run. The run is therefore replayed on
// first use and compared with the trace.

// replayState caches the outcome of replaying a recording.
type replayState struct {
	sync.Mutex
	done bool
	err  error // why the replay failed or diverged; valid once done is set
	// prefix is set if the replay of a legacy trace (one from an older file format) diverged. It is the number of
	// events that matched. The run can be branched before that point.
	prefix int
}

// errRealRun is returned on an attempt to change a run on real servers.
var errRealRun = errors.New("a run on real servers is read-only")

// errCapturedRun is returned on an attempt to change a recording of real clients.
var errCapturedRun = errors.New("a recording of real clients is read-only")

// CheckEditable returns an error if the run is known to be read-only or has no lock code. For a run that was loaded
// from a file, a nil result is provisional until a replay has reproduced the trace.
func (r *Recording) CheckEditable() error {
	if r.IsGoTest() {
		return errors.New("the trace of a Go test is read-only")
	}
	if r.Captured() {
		return errCapturedRun
	}
	if r.Real() {
		return errRealRun
	}
	if r.IsShell() {
		return errors.New("a shell session has no lock code; continue it with lockstep shell")
	}
	if r.replay != nil && r.replay.TryLock() { // the mutex is held during a replay, which this method must not wait for
		defer r.replay.Unlock()
		if r.replay.prefix == 0 {
			return r.replay.err
		}
	}
	return nil
}

// ensureReplayed replays the run if necessary, and returns an error unless it can be branched at any point.
func (r *Recording) ensureReplayed(ctx context.Context, progress func(events int)) error {
	switch {
	case r.Real():
		return r.CheckEditable()
	case r.replay == nil:
		return nil
	}
	r.replay.Lock()
	defer r.replay.Unlock()
	if r.replay.done {
		return r.replay.err
	}
	replayed, err := Record(ctx, r.Plan, r.Seed, r.Moves, progress)
	if ctx.Err() != nil {
		return ctx.Err() // not cached, so that a later call can retry
	}
	r.replay.done = true
	if err != nil {
		r.replay.err = fmt.Errorf("cannot replay this run: %w", err)
		return r.replay.err
	}
	r.boundaries, r.actions = replayed.boundaries, replayed.actions
	if !r.Trace.Legacy {
		if at, differ := trace.BehaviorDifference(r.Trace, replayed.Trace); differ {
			r.replay.err = fmt.Errorf("this run is read-only: another version of Lockstep recorded it, and a replay diverges at event %d", at)
		}
	} else if at, differ := trace.TimelineDifference(r.Trace, replayed.Trace); differ {
		r.replay.prefix = at
		r.replay.err = fmt.Errorf("an older version of Lockstep recorded this run, and a replay diverges at event %d; you can only inject faults before that event", at)
	}
	return r.replay.err
}

// checkBranchable returns an error if the run cannot be branched after the given number of events.
func (r *Recording) checkBranchable(ctx context.Context, events int, progress func(events int)) error {
	err := r.ensureReplayed(ctx, progress)
	if err != nil && ctx.Err() == nil && r.replay != nil && r.Boundary(events) < r.replay.prefix {
		return nil
	}
	return err
}
