package compare

import (
	"context"
	"errors"
	"maps"
	"slices"
	"strconv"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/analysis/findings"
	"lockstep/internal/analysis/story"
	"lockstep/internal/presentation/chart"
	"lockstep/internal/presentation/releasecost"
	"lockstep/scenarios"
	"lockstep/trace"
)

// Simulated returns an Entrant that simulates scenario s, which must have a parameter named "n" for the number of
// clients. The other parameters are taken from values. A run has no count if a client still waits at its end, or if it
// has fewer acquisitions than clients.
func Simulated(name string, s *scenarios.Scenario, values map[string]string, seed uint64) chart.Entrant {
	return chart.Entrant{Name: name, Measure: func(ctx context.Context, n int) (releasecost.Cost, error) {
		all := map[string]string{}
		maps.Copy(all, values)
		all["n"] = strconv.Itoa(n)
		plan, err := s.Bind(all)
		if err != nil {
			return releasecost.Cost{}, err
		}
		run, err := judgedRun(ctx, plan, seed)
		if err != nil {
			return releasecost.Cost{}, err
		}
		return comparableCost(run, n)
	}}
}

// judgedRun simulates a plan. It keeps the events only if a client waits or fails, because only they show why.
func judgedRun(ctx context.Context, plan *scenarios.Plan, seed uint64) (*scenarios.FinishedRun, error) {
	const maxEvents = 2_000_000 // bounds the memory
	world, err := scenarios.Simulate(plan.Setup(seed, false))
	if err != nil {
		return nil, err
	}
	defer world.Close()
	result, err := scenarios.Run(ctx, plan, world, seed)
	if err != nil {
		return nil, err
	}
	run := &scenarios.FinishedRun{Plan: plan, Result: result, Trace: world.Trace()}
	needsEvents := run.Findings().Has(findings.Error) || len(run.Findings().Waits) > 0
	if !needsEvents || run.Trace.Kept() || run.Trace.Len() > maxEvents {
		return run, nil
	}
	rec, err := scenarios.Record(ctx, plan, seed, nil, nil)
	if err != nil {
		return nil, err
	}
	return &rec.FinishedRun, nil
}

// comparableCost returns the cost of a run with n clients, or the reason why that would mislead.
func comparableCost(run *scenarios.FinishedRun, n int) (releasecost.Cost, error) {
	report, result := run.Findings(), run.Result
	clients := report.FinalStates(run.Trace)
	isBroken := report.Has(findings.Exclusion) || len(report.Violations()) > 0 || result.AcquireError != ""
	waitsForever := func(c findings.FinalState) bool { return c.Outlook == findings.Endless } // and not only until a fault ends
	switch {
	case slices.ContainsFunc(clients, waitsForever):
		return releasecost.Cost{}, chart.ErrStuck
	case isBroken: // it must not look cheap
		return releasecost.Cost{}, errors.New("the run does not complete correctly")
	case len(clients.In(trace.Acquiring)) > 0, len(result.Acquired) < n:
		return releasecost.Cost{}, chart.ErrIncomparable
	}
	return releasecost.CostOf(result), nil
}

// A measurementMsg reports a lock's cost for one number of clients.
type measurementMsg struct {
	model           *Model
	clients, column int
	cost            releasecost.Cost
	err             error
}

// measure returns a command that computes the chart's next value in the background, or nil if there is none.
func (m *Model) measure() tea.Cmd {
	m.progress = ""
	if m.chart == nil || m.ctx.Err() != nil {
		return nil
	}
	n, column, ok := m.chart.Next()
	if !ok {
		return nil
	}
	e := m.opts.Entrants[column]
	m.progress = m.format("chart.counting", "name", e.Name, "n", story.Thousands(n))
	return func() tea.Msg {
		cost, err := e.Measure(m.ctx, n)
		return measurementMsg{m, n, column, cost, err}
	}
}

// recordMeasurement stores a value in the chart and starts the next measurement.
func (m *Model) recordMeasurement(result measurementMsg) tea.Cmd {
	if m.ctx.Err() != nil {
		return nil
	}
	n, column := result.clients, result.column
	switch {
	case errors.Is(result.err, chart.ErrStuck):
		m.chart.Set(n, column, chart.Stuck)
	case errors.Is(result.err, chart.ErrIncomparable):
		m.chart.Set(n, column, chart.Incomparable)
	case errors.As(result.err, new(chart.RefusedError)):
		m.chart.Set(n, column, chart.Refused)
		m.refused = append(m.refused, n)
	case result.err != nil:
		m.chart.Set(n, column, chart.Failed)
	case m.differences() != nil: // an entrant sees only its own run
		m.chart.Set(n, column, chart.Incomparable)
	default:
		m.chart.SetCost(n, column, result.cost)
	}
	return m.measure()
}

// addChartRow has the chart measure n clients too.
func (m *Model) addChartRow(n int) tea.Cmd {
	m.chart.Add(n)
	if m.progress != "" { // the running measurement starts the next one
		return nil
	}
	return m.measure()
}
