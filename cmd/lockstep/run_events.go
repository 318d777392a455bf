package main

import (
	"context"

	"lockstep/internal/analysis/fact"
	"lockstep/scenarios"
)

// --quiet and --format json print no events, so that a run of any length fits in memory. They keep the events of a short
// run only to judge or explain its result.
const (
	maxShortEvents = 100_000
	// A queue lock on one server approaches maxShortEvents with this many clients, so a larger run is rarely short. The
	// estimate affects only how often a run is simulated.
	maxShortClients = 1500
)

// A planRunner runs a plan; see [runFlags.runPlan].
type planRunner func(context.Context, *scenarios.Plan, bool, ...func(events int)) (*scenarios.Result, scenarios.Backend, error)

// runForOutput runs a plan, and keeps its events if the output depends on them. The caller must close the backend.
func runForOutput(ctx context.Context, c *runFlags, output *runOutput, p *scenarios.Plan) (*scenarios.Result, scenarios.Backend, error) {
	if output.needsEvents() || c.target.Real() { // a real run cannot be repeated
		return c.runPlan(ctx, p, true)
	}
	return simulateForSummary(ctx, c.runPlan, p, *output.format)
}

// simulateForSummary simulates a plan, and keeps the events of a short run whose summary needs them. It starts again if it
// has misjudged the length or the need.
func simulateForSummary(ctx context.Context, run planRunner, p *scenarios.Plan, format string) (*scenarios.Result, scenarios.Backend, error) {
	alwaysKeepsEvents := p.Setup(0, false).Keep
	if !alwaysKeepsEvents && p.NeedsEvents() && len(p.Processes) <= maxShortClients {
		if result, b, ok := simulateIfShort(ctx, run, p); ok {
			return result, b, nil
		}
	}
	result, b, err := run(ctx, p, false)
	if err != nil || !isWorthRepeating(&scenarios.FinishedRun{Plan: p, Result: result, Trace: b.Trace()}, format) {
		return result, b, err
	}
	b.Close()
	return run(ctx, p, true)
}

// simulateIfShort simulates a plan and keeps its events. It gives up if the run fails or turns out to be long.
func simulateIfShort(ctx context.Context, run planRunner, p *scenarios.Plan) (_ *scenarios.Result, _ scenarios.Backend, ok bool) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	result, b, err := run(ctx, p, true, func(events int) {
		if events > maxShortEvents {
			cancel()
		}
	})
	if err != nil {
		return nil, nil, false
	}
	if b.Trace().Len() > maxShortEvents { // it ended between two reports of its progress
		b.Close()
		return nil, nil, false
	}
	return result, b, true
}

// isWorthRepeating reports whether to simulate a run again, to get the events that judge or explain its result.
func isWorthRepeating(run *scenarios.FinishedRun, format string) bool {
	if run.Trace.Kept() || run.Trace.Len() > maxShortEvents {
		return false
	}
	needsExplanation := !hasLesson(run.Plan, run.Result) || fact.HasFault(run.Trace)
	return run.Findings().NeedsEvents || format == "text" && needsExplanation
}
