package pagedata

import (
	"context"
	"slices"

	"lockstep/internal/i18n"
	"lockstep/internal/presentation/scene/overview"
	"lockstep/scenarios"
)

// Comparison holds the results of several runs of one scenario. The runs differ only in the value of one parameter,
// which the scenario names in its Beside field.
type Comparison struct {
	Param   string     `json:"param"`
	Values  []string   `json:"values"`  // the parameter's values, in the scenario's order
	Links   []string   `json:"links"`   // link to the run for each value
	Current int        `json:"current"` // index of this run in Values and Links
	Rows    [][]string `json:"rows"`    // each row is a label followed by one result for each of Values

	Overview *overviewData `json:"overview,omitempty"` // nil if there are too few runs
}

// overviewData is the part of a comparison that js/overview.js shows.
type overviewData struct {
	*overview.Overview
	Opens  bool              `json:"opens,omitempty"` // the page starts with the overview
	Labels map[string]string `json:"labels"`
}

var overviewText = i18n.Area("overview")

func newOverviewData(rec *scenarios.Recording, runs []*scenarios.Recording) *overviewData {
	if len(runs) < overview.MinRuns {
		return nil
	}
	return &overviewData{
		Overview: overview.New(runs),
		Opens:    !overview.SelectsOneRun(rec.Plan),
		Labels: map[string]string{
			"all":        overviewText.T("all"),
			"legend":     overviewText.T("legend.servers") + " ★ " + overviewText.T("legend.writes"),
			"prediction": overviewText.T("outcome.prediction"),
		},
	}
}

// Compare reruns the scenario of rec with the alternative values of its compared parameter. It returns the results and
// all the recordings, including rec, in the order of Comparison.Values.
//
// It returns nil if the scenario has no such parameter or rec did not run in the simulator. It also returns nil if the
// user has injected a fault, reordered events or edited the lock.
func Compare(ctx context.Context, rec *scenarios.Recording, progress func(events int)) (*Comparison, []*scenarios.Recording, error) {
	s := rec.Plan.Scenario
	param := slices.IndexFunc(s.Params, func(p scenarios.Param) bool { return p.Name == s.Beside })
	if param < 0 || len(rec.Moves) > 0 || rec.Edited() || rec.Result.Backend != "sim" {
		return nil, nil, nil
	}
	plans, err := rec.Plan.Alternatives()
	if err != nil {
		return nil, nil, err
	}
	runs := []*scenarios.Recording{rec}
	for _, plan := range plans {
		other, err := scenarios.Record(ctx, plan, rec.Seed, nil, progress)
		if err == nil {
			err = other.Stopped
		}
		if err != nil {
			return nil, nil, err
		}
		runs = append(runs, other)
	}
	value := func(r *scenarios.Recording) string { return r.Plan.Values()[s.Beside] }
	order := s.Params[param].Choices()
	slices.SortStableFunc(runs, func(a, b *scenarios.Recording) int {
		return slices.Index(order, value(a)) - slices.Index(order, value(b))
	})
	c := &Comparison{Param: s.Beside, Current: slices.Index(runs, rec), Overview: newOverviewData(rec, runs)}
	var results []*scenarios.Result
	for _, r := range runs {
		link, err := r.Link(0)
		if err != nil {
			return nil, nil, err
		}
		c.Values, c.Links, results = append(c.Values, value(r)), append(c.Links, link), append(results, r.Result)
	}
	for _, f := range scenarios.GroupedFigures(results...) {
		c.Rows = append(c.Rows, append([]string{f.Label}, f.Values...))
	}
	return c, runs, nil
}

// SetComparison stores the result of [Compare] in r. If err is not nil, it is shown in the run's summary, so that the
// run can be viewed even though the comparison failed.
func (r *Run) SetComparison(c *Comparison, err error) {
	r.Comparison = c
	if err != nil {
		r.End = append(r.End, part{Text: msg.T("compare.failed", "why", i18n.ErrorText(err))})
	}
}
