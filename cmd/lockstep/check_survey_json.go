package main

import (
	"slices"

	"lockstep/internal/check"
)

// surveyReport is the JSON report of a survey. Its embedded report describes the first case with the survey's verdict, or for a
// pass the case with a crash.
type surveyReport struct {
	check.Report
	NotTried []string    `json:"faults_not_tried"` // in any case
	Cases    []surveyRow `json:"cases"`
	Extras   []extraRow  `json:"extra_cases"`
}

// surveyRow is a main case, as encoded in JSON.
type surveyRow struct {
	Case    string `json:"case"`
	Command string `json:"command,omitempty"` // command line that opens the counterexample, if any
	Writes  bool   `json:"writes,omitempty"`  // the holders read and update the account
	check.Report
}

// extraRow is a [check.ExtraCase], as encoded in JSON.
type extraRow struct {
	Case    string       `json:"case"`
	Verdict check.Status `json:"verdict"`
	Bounds  string       `json:"bounds"`
	Warning string       `json:"warning,omitempty"` // describes the failure or the stall
	Command string       `json:"command,omitempty"` // command line that shows that run
	Reasons []string     `json:"reasons,omitempty"` // why the case is inconclusive
}

func (s *survey) jsonReport() surveyReport {
	main := s.deciding()[0]
	if s.status() == check.Pass {
		main = s.rows[slices.IndexFunc(s.rows, func(row *caseResult) bool { return row.name == check.Crash.String() })]
	}
	report := surveyReport{Report: check.NewReport(main.outcome.Including(s.rows[0].outcome), main.retries),
		NotTried: append([]string{}, s.untried...), Extras: []extraRow{}}
	report.Warnings = append(report.Warnings, check.SurveyNotes(outcomesOf(s.rows))...)
	for _, row := range s.rows {
		report.Cases = append(report.Cases, surveyRow{Case: row.name, Command: s.command(row), Writes: row.outcome.ChecksWrites(),
			Report: check.NewReport(row.outcome, row.retries)})
	}
	for _, row := range s.extras {
		extra := extraRow{Case: row.name, Verdict: row.status(), Bounds: row.bounds, Warning: row.description, Reasons: row.outcome.Reasons()}
		if row.description != "" {
			extra.Command = s.command(row)
		}
		report.Extras = append(report.Extras, extra)
	}
	return report
}
