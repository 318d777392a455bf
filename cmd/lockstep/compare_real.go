package main

import (
	"fmt"

	"lockstep/cmd/lockstep/internal/costs"
	"lockstep/internal/backend/replayable"
	"lockstep/scenarios"
)

// checkClock returns an error if the comparison uses the real clock, and the plan cannot run on it.
func (c *comparer) checkClock(p *scenarios.Plan) error {
	if c.flags.target.Real() && replayable.DependsOnOrder(p, nil) {
		return fmt.Errorf("cannot compare %s on real servers, because its script chooses the order of events; use run or verify", p.Scenario.Name())
	}
	return nil
}

// measure returns the cost of the run that has just ended on b, with the bytes and the time of a real run.
func (c *comparer) measure(p *scenarios.Plan, r *scenarios.Result, b scenarios.Backend) (costs.Cost, error) {
	cost, err := c.costOf(p, r, b.Trace())
	if err != nil || !c.flags.target.Real() || c.isCharting {
		return cost, err
	}
	cost.Real = &costs.Measurement{ReleasesMS: costs.ReleasesMS(len(p.Processes), b.Trace().Summary().Landmarks)}
	if counter, ok := b.(interface{ MessageBytes() int }); ok {
		cost.Real.Bytes = counter.MessageBytes()
	}
	return cost, nil
}

// completeMeasurement adds the servers' versions and the simulator's counts to m, unless it is nil. The run must be closed,
// because asking for a version takes a connection, and the run may have used up the limit.
func (c *comparer) completeMeasurement(p *scenarios.Plan, m *costs.Measurement) error {
	if m == nil {
		return nil
	}
	m.Servers = c.flags.target.ServerVersions(c.ctx, p)
	var err error
	m.Simulated, err = c.simulatedCost(p)
	if err != nil && c.ctx.Err() == nil { // the real run is still worth showing
		c.flags.target.Log(err.Error())
	}
	return c.ctx.Err()
}

func (c *comparer) simulatedCost(p *scenarios.Plan) (*costs.Cost, error) {
	world, err := scenarios.Simulate(p.Setup(c.flags.seed, false))
	if err != nil {
		return nil, err
	}
	defer world.Close()
	r, err := scenarios.Run(c.ctx, p, world, c.flags.seed)
	if err != nil {
		return nil, err
	}
	cost := costs.Of(p, r, world.Trace())
	return &cost, nil
}
