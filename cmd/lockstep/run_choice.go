package main

import (
	"lockstep/cmd/lockstep/internal/costs"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/scene/overview"
	"lockstep/scenarios"
)

// choiceOfService returns the overview of the variants if its summary says which service to choose, and otherwise nil.
func choiceOfService(variants []variant) *overview.Overview {
	var runs []*scenarios.Recording
	for _, v := range variants {
		if !v.Trace.Kept() {
			return nil
		}
		runs = append(runs, scenarios.NewRecording(v.Plan, v.Result, v.Trace))
	}
	if !overview.Advises(runs) {
		return nil
	}
	return overview.New(runs)
}

// printOutcomes prints the table of an overview's summary, and its footnote.
func (s *summary) printOutcomes(o *overview.Overview) {
	var figures []scenarios.Figure
	for _, outcome := range o.Summary.Outcomes {
		figure := scenarios.Figure{Label: outcome.Label}
		for _, cell := range outcome.Cells {
			figure.Values = append(figure.Values, cell.Text)
		}
		figures = append(figures, figure)
	}
	s.paragraph(costs.SideBySide(o.Names, figures, tableWidth())...)
	s.indented(o.Summary.Footnote)
}

// printAdvice prints the text of an overview's summary.
func (s *summary) printAdvice(o *overview.Overview) {
	s.paragraph(i18n.WithLabel(o.Summary.Term, o.Summary.Means))
	var lines []string
	for _, note := range o.Summary.Notes {
		lines = append(lines, i18n.WithLabel(o.Names[note.Run], note.Text))
	}
	s.indented(lines...)
}
