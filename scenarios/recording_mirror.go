package scenarios

import (
	"context"
	"errors"
	"slices"
	"strings"

	"lockstep/internal/mirror/verdict"
	"lockstep/scenarios/internal/steps"
	"lockstep/sim"
	"lockstep/trace"
)

// realBackendName is the backend name of a run on real ZooKeeper servers.
const realBackendName = "zk"

// A follower makes a real ZooKeeper answer the requests of a simulation. Package internal/real/follow implements it.
type follower interface {
	// Attach is called before the first step.
	Attach(*sim.World)
	// Proceed is called between steps, and reports whether the run may continue.
	Proceed() bool
	// Conclude is called after the last step, with the invariants that became false and the events at which they did. It returns
	// the real trace.
	Conclude(violated map[string]int) (*trace.Trace, *verdict.Verdict, error)
}

// Confirm repeats a simulated run with the replies of a real ZooKeeper, and returns the real run, whose result has a verdict. It
// is intended for Lockstep's own use.
func (r *Recording) Confirm(ctx context.Context, f follower) (*Recording, error) {
	if err := r.ensureReplayed(ctx, nil); err != nil {
		return nil, err
	}
	play, err := newPlay(r.Plan.castFor(r.Moves).Setup(r.Seed, true), r.Plan, false)
	if err != nil {
		return nil, err
	}
	defer play.Close()
	f.Attach(play.world.world)
	runErr := play.runWithMoves(ctx, r.Moves, f.Proceed, nil)
	if ctx.Err() != nil {
		return nil, ctx.Err()
	}
	t, v, err := f.Conclude(play.runner.violatedInvariants())
	if err != nil {
		return nil, err
	}
	confirmed := &Recording{Plan: r.Plan, Seed: r.Seed, Moves: slices.Clone(r.Moves), Trace: t, simulated: r, replay: &replayState{}}
	if v.Agrees() {
		err = confirmed.adoptResult(r, play.Result(), runErr)
	} else {
		confirmed.keepOnlyFacts(staticSource{realBackendName, play.world.Timing(), t})
	}
	confirmed.Result.Backend, confirmed.Result.Verdict = realBackendName, v
	confirmed.Beats, confirmed.retries = steps.Beats(t, confirmed.drivingEvents()...)
	return confirmed, err
}

// adoptResult completes a real run that had the same events as a simulated one, so that the same text describes it.
func (r *Recording) adoptResult(simulated *Recording, result *Result, runErr error) error {
	r.Result, r.Questions, r.LeftOut = result, simulated.Questions, simulated.LeftOut
	result.Predictions, result.questions = simulated.Result.Predictions, simulated.Questions
	result.diverged = simulated.Result.diverged
	for _, n := range simulated.Trace.WithdrawnEvents() {
		r.Trace.Withdraw(n)
	}
	if stopped, ok := errors.AsType[*stoppedError](runErr); ok {
		r.Stopped = stopped.error
		return nil
	}
	return runErr
}

// keepOnlyFacts completes a real run that ends at a difference. The script's text and expectations describe a run that did not
// take place.
func (r *Recording) keepOnlyFacts(source traceSource) {
	r.Result = computeResult(r.Plan, source, r.Seed)
	r.Result.diverged, r.Result.premiseFailed = true, true
	c := r.Trace.Cursor()
	for e, ok := c.Next(); ok; e, ok = c.Next() {
		if e.Kind == trace.Say {
			r.Trace.Withdraw(e.N)
		}
	}
	for i := range r.Moves { // the later ones are kept, because they may have added clients
		r.Moves[i].At = min(r.Moves[i].At, r.Trace.Len())
	}
}

// violatedInvariants returns the text of each invariant that has become false, with the number of events at that point.
func (r *runner) violatedInvariants() map[string]int {
	r.checkInvariants()
	violated := map[string]int{}
	for _, m := range r.invariants {
		if m.falseAfter > 0 {
			violated[strings.TrimSpace(m.Text)] = m.falseAfter
		}
	}
	return violated
}
