package agreement

import (
	"context"
	"errors"
	"fmt"

	"lockstep/internal/realio/live"
	"lockstep/realzk"
	"lockstep/scenarios"
)

// An UnsupportedError reports that a plan cannot run on real servers, or cannot run in the simulator.
type UnsupportedError struct{ Why error }

func (e *UnsupportedError) Error() string { return e.Why.Error() }
func (e *UnsupportedError) Unwrap() error { return e.Why }

// A BackendFactory creates the backend for one run.
type BackendFactory func(context.Context, scenarios.Setup) (scenarios.Backend, error)

// maxAttempts limits the number of runs on real servers.
const maxAttempts = 3

// Run runs a plan in the simulator and on real servers, and compares the runs. The error is an [*UnsupportedError] if
// either backend lacks something that the plan needs, and an [*InconclusiveError] if the machine was too busy to tell.
func Run(ctx context.Context, p *scenarios.Plan, seed uint64, real BackendFactory) (*Report, error) {
	simulation, err := scenarios.Simulate(p.Setup(seed, true))
	if err != nil {
		return nil, &UnsupportedError{err}
	}
	sim, _, err := runSide(ctx, p, seed, simulation)
	if err != nil {
		return nil, err
	}
	for attempt := 1; ; attempt++ {
		b, err := real(ctx, p.Setup(seed, true))
		if err != nil {
			return nil, err
		}
		report, err := compareOnce(ctx, p, seed, sim, b)
		if err == nil {
			report.Attempt = attempt
			return report, nil
		}
		inconclusive, ok := errors.AsType[*InconclusiveError](err)
		if !ok {
			return nil, err
		}
		if attempt == maxAttempts {
			inconclusive.Attempts = attempt
			return nil, inconclusive
		}
	}
}

// compareOnce runs a plan on b, closes b, and compares the run with sim. The error is an [*InconclusiveError] if stalls
// may explain a difference or a failure.
func compareOnce(ctx context.Context, p *scenarios.Plan, seed uint64, sim Side, b scenarios.Backend) (*Report, error) {
	real, delays, err := runSide(ctx, p, seed, b)
	if err != nil {
		if ctx.Err() == nil && mayChangeCourse(delays.Stalled) {
			return nil, &InconclusiveError{Stalled: delays.Stalled, Last: err}
		}
		return nil, err
	}
	report := Compare(p, sim, real)
	if !report.isExplainedBy(delays.Stalled) {
		return report, nil
	}
	if agreed := compareWithSlowFaults(ctx, p, seed, real, delays); agreed != nil {
		return agreed, nil
	}
	return nil, &InconclusiveError{Stalled: delays.Stalled, Last: errors.New(report.First)}
}

// runSide runs a plan on b, and closes b. It returns the delays of the run even if the run has failed.
func runSide(ctx context.Context, p *scenarios.Plan, seed uint64, b scenarios.Backend) (Side, live.Delays, error) {
	if err := scenarios.CheckFeasible(p, b); err != nil {
		b.Close()
		return Side{}, live.Delays{}, &UnsupportedError{err}
	}
	measured := func() live.Delays { return live.Delays{} }
	if b, ok := b.(measuredBackend); ok {
		measured = b.MeasureDelays()
	}
	result, err := scenarios.Run(ctx, p, b, seed)
	s, delays := SideOf(result, b), measured()
	if s.Timing.Slack > realzk.UsualSlack {
		// A backend widens its slack to the worst delay that it has seen. That could hide a difference, so the delay
		// counts as a stall instead.
		delays.Stalled = max(delays.Stalled, s.Timing.Slack)
		s.probePostponed = s.Timing.Slack - realzk.UsualSlack
		s.Timing.Slack = realzk.UsualSlack
	}
	if closeErr := b.Close(); err == nil && closeErr != nil {
		err = fmt.Errorf("%s: %w", p.Scenario.Name(), closeErr)
	}
	return s, delays, err
}
