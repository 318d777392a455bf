package scenarios

import (
	"context"
	"errors"
	"slices"

	"lockstep/internal/analysis/findings"
	"lockstep/internal/analysis/realverdict"
	"lockstep/scenarios/internal/steps"
	"lockstep/sim"
	"lockstep/trace"
)

// realBackendName is the backend name of a run on real ZooKeeper servers.
const realBackendName = "zk"

// A follower makes a real ZooKeeper answer the requests of a simulation. Package internal/backend/follow implements it.
type follower interface {
	// Attach is called before the first step.
	Attach(*sim.World)
	// Proceed is called between steps, and reports whether the run may continue.
	Proceed() bool
	// Conclude is called after the last step. It returns the real trace, and its verdict, which may leave the outcomes to the judge.
	Conclude() (*trace.Trace, *realverdict.Comparison, error)
}

// Confirm repeats a simulated run with the replies of a real ZooKeeper, and returns the real run, whose result has a verdict. It
// is intended for Lockstep's own use.
func (r *Recording) Confirm(ctx context.Context, f follower) (*Recording, error) {
	if err := r.ensureReplayed(ctx, nil); err != nil {
		return nil, err
	}
	stepped, err := newSteppedRun(r.Plan.withActs(r.Moves).Setup(r.Seed, true), r.Plan)
	if err != nil {
		return nil, err
	}
	defer stepped.Close()
	f.Attach(stepped.simulation.world)
	runErr := stepped.runWithMoves(ctx, r.Moves, f.Proceed, nil)
	if ctx.Err() != nil {
		return nil, ctx.Err()
	}
	t, v, err := f.Conclude()
	if err != nil {
		return nil, err
	}
	confirmed := r.newRepetition(t)
	stepped.runner.checkInvariants()
	if v.Agrees() {
		err = confirmed.adoptResult(r, stepped.Result(), runErr)
	} else {
		confirmed.keepOnlyFacts(staticSource{realBackendName, stepped.simulation.Timing(), t})
		confirmed.Result.supplement.FalseInvariants = stepped.runner.falseInvariants()
		confirmed.adoptRepairs(r, func(event int) int { return event }) // the runs agree until the real one ends
	}
	confirmed.Result.Backend, confirmed.Result.Verdict = realBackendName, v
	if v.Observations == nil {
		v.Observations = realverdict.ObservationsOf(t, confirmed.Findings(), r.Plan.UsesLock())
	}
	confirmed.Beats, confirmed.retries = steps.Beats(t, confirmed.drivingEvents()...)
	return confirmed, err
}

// adoptResult completes a real run that had the same events as a simulated one, so that the same text describes it.
func (r *Recording) adoptResult(simulated *Recording, result *Result, runErr error) error {
	r.Result, r.Questions, r.LeftOut = result, simulated.Questions, simulated.LeftOut
	result.Predictions, result.questions = simulated.Result.Predictions, simulated.Questions
	result.supplement.Overholds = simulated.Result.supplement.Overholds
	result.diverged = simulated.Result.diverged
	for _, n := range simulated.Trace.WithdrawnEvents() {
		r.Trace.Withdraw(n)
	}
	if stopped, ok := errors.AsType[*stoppedError](runErr); ok {
		r.Stopped = stopped.err
		return nil
	}
	return runErr
}

// newRepetition returns the recording of a trace that repeats r on other servers. It has no result yet.
func (r *Recording) newRepetition(t *trace.Trace) *Recording {
	return &Recording{
		Plan:      r.Plan,
		Seed:      r.Seed,
		Moves:     slices.Clone(r.Moves),
		Trace:     r.Plan.annotate(t),
		simulated: r,
		replay:    &replayState{},
	}
}

// keepOnlyFacts completes a real run that has other events than the simulated one. The script's text and expectations describe
// a run that did not take place.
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

// adoptRepairs finds in a real run the actions with which Lockstep ended faults in the simulated one, so that they do not pass
// for the user's. eventOf converts the position of an action to the real trace.
func (r *Recording) adoptRepairs(simulated *Recording, eventOf func(int) int) {
	original, repeated := simulated.Trace.Cursor(), r.Trace.Cursor()
	for _, stall := range simulated.Findings().Stalls {
		if stall.Client != "" {
			continue
		}
		n := eventOf(stall.Event)
		for n < r.Trace.Len() && repeated.At(n).Kind != trace.Fault { // a real server takes time to start
			n++
		}
		if n < r.Trace.Len() && repeated.At(n).Fault == original.At(stall.Event).Fault {
			r.Result.supplement.Stalls = append(r.Result.supplement.Stalls, findings.Stall{Event: n})
		}
	}
}
