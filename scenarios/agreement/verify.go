package agreement

import (
	"context"
	"fmt"

	"lockstep/realzk"
	"lockstep/scenarios"
)

// LeftOut says why a plan cannot be run on real servers, or not in the simulated world.
type LeftOut struct{ Why error }

func (e *LeftOut) Error() string { return e.Why.Error() }
func (e *LeftOut) Unwrap() error { return e.Why }

// World makes a world for one run on real servers.
type World func(context.Context, scenarios.Setup) (scenarios.Backend, error)

// Verify is like [Run], for a world that provides only ZooKeeper.
func Verify(ctx context.Context, p *scenarios.Plan, seed uint64, real World) (*Report, error) {
	setup := p.Setup(seed, false)
	if err := setup.OnlySimulated(); err != nil {
		return nil, &LeftOut{err}
	}
	return Run(ctx, p, seed, real)
}

// Run runs a plan in the simulated world and on real servers, and compares the runs. The error is
// a *LeftOut if one of the two worlds lacks something that the plan needs.
func Run(ctx context.Context, p *scenarios.Plan, seed uint64, real World) (*Report, error) {
	sim := func(_ context.Context, s scenarios.Setup) (scenarios.Backend, error) {
		b, err := scenarios.Simulate(s, false)
		if err != nil {
			return nil, &LeftOut{err}
		}
		return b, nil
	}
	s, err := side(ctx, p, seed, sim)
	if err != nil {
		return nil, err
	}
	for attempt := 1; ; attempt++ {
		r, err := side(ctx, p, seed, real)
		if err != nil {
			return nil, err
		}
		report := Compare(p, s, r)
		report.Attempt = attempt
		if report.OK() || attempt == attempts || r.Timing.Slack <= realzk.UsualSlack {
			return report, nil
		}
	}
}

// attempts is how often a run on real servers is performed at most. A difference counts at once, unless the
// machine was too busy meanwhile: then threads that should have run stood still, and clients lose connections.
const attempts = 3

func side(ctx context.Context, p *scenarios.Plan, seed uint64, world World) (Side, error) {
	b, err := world(ctx, p.Setup(seed, true))
	if err != nil {
		return Side{}, err
	}
	if err := scenarios.Feasible(p, b); err != nil {
		b.Close()
		return Side{}, &LeftOut{err}
	}
	result, err := scenarios.Run(ctx, p, b, seed)
	if err != nil {
		b.Close()
		return Side{}, err
	}
	s := SideOf(result, b)
	if err := b.Close(); err != nil {
		return Side{}, fmt.Errorf("%s: %w", p.Scenario.Name(), err)
	}
	return s, nil
}
