// Package parttable presents the outcomes of a script's parts, as in the finale, for every front end. Package partjudge decides them.
// [NewTable] arranges them, and [TerminalLines] draws the table in a terminal.
package parttable

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"lockstep/internal/analysis/partjudge"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/caveat"
	"lockstep/internal/record/label"
	"lockstep/scenarios"
	"lockstep/trace"
)

var messages = i18n.Area("parts")

// A Status says how a text is marked. Its values appear in the data of a page.
type Status string

// These are the statuses.
const (
	Held     Status = "held"
	Broken   Status = "broken"
	Untested Status = "untested"
	Running  Status = "running"
	Open     Status = "open" // the part has no result
)

func statusOf(o partjudge.PartOutcome) Status {
	switch {
	case o.Holds():
		return Held
	case o.Fails():
		return Broken
	case o == partjudge.NotTested:
		return Untested
	case o == partjudge.Running:
		return Running
	}
	return Open
}

// A Cell is the outcome of a part on one backend.
type Cell struct {
	Status  Status `json:"status"`
	Text    string `json:"text"`
	Balance string `json:"balance"` // "" if there is none; a released key, which no table shows
}

// A Reason is the evidence for an outcome, in the display language.
type Reason struct {
	Status Status `json:"status"`
	Text   string `json:"text"`
}

// CellOf returns the outcome of a part in the display language.
func CellOf(p scenarios.PartResult) Cell {
	outcome := partjudge.PartOutcome(p.Outcome)
	if !slices.Contains(partjudge.Outcomes, outcome) { // it comes from a newer version's trace file
		return Cell{Status: Open, Text: p.Outcome}
	}
	c := Cell{Status: statusOf(outcome), Text: messages.T("outcome." + strings.ReplaceAll(p.Outcome, " ", "-"))}
	if p.Balance != 0 {
		c.Balance = strconv.FormatInt(p.Balance, 10)
	}
	return c
}

// ReasonOf returns the evidence for a part's outcome. Its text is "" if there is none.
func ReasonOf(p scenarios.PartResult) Reason {
	r := Reason{CellOf(p).Status, cmp.Or(p.Reason.String(), p.Why)}
	if _, failed := p.Reason.Failure(); failed && r.Status == Untested {
		return Reason{Broken, i18n.JoinSentences(messages.T("early"), r.Text)}
	}
	return r
}

// Summary returns Held if the lock withstood every part that was not skipped, Broken if it failed or the script stopped, and
// otherwise Untested.
func Summary(all []scenarios.PartResult) Status {
	summary := Untested
	if slices.ContainsFunc(all, func(p scenarios.PartResult) bool { return CellOf(p).Status == Held }) {
		summary = Held
	}
	for _, p := range all {
		switch outcome := partjudge.PartOutcome(p.Outcome); {
		case ReasonOf(p).Status == Broken, outcome == partjudge.Unfinished:
			return Broken
		case !outcome.Holds() && outcome != partjudge.Skipped:
			summary = Untested
		}
	}
	return summary
}

// IsStop reports whether a failed expectation is that of the step at which a part stopped. The part's reason says more.
func IsStop(p *scenarios.Plan, r *scenarios.Result, failed scenarios.ExpectationResult) bool {
	isUnreached := func(part scenarios.PartResult) bool {
		return partjudge.PartOutcome(part.Outcome) == partjudge.NotReached
	}
	if len(r.Parts) == 0 || isUnreached(r.Parts[0]) {
		return false
	}
	return slices.ContainsFunc(p.Script, func(s scenarios.ScriptStep) bool {
		return s.Kind == scenarios.Until && s.Pos.Line == failed.Line && failed.Text == label.Until.Add(s.Until.String())
	})
}

// IsRow reports whether an expectation is that of a part, and so repeats a row of the table.
func IsRow(r *scenarios.Result, e scenarios.ExpectationResult) bool {
	return slices.ContainsFunc(r.Parts, func(p scenarios.PartResult) bool {
		return e.Text == label.Part.Add(p.Title) || e.Text == label.EarlyPart.Add(p.Title)
	})
}

// A Column holds the parts of one run. If it has none, its cells are empty.
type Column struct {
	Heading string
	Parts   []scenarios.PartResult
	Shown   int // the number of parts that have a cell so far, or 0 for all
}

// SimulatorHeading returns the heading of a simulated run.
func SimulatorHeading() string { return messages.T("simulator") }

// RealHeading returns the heading of a run on n real servers.
func RealHeading(n int) string { return messages.N("real", n) }

// ColumnOf returns the column of a run.
func ColumnOf(run *scenarios.FinishedRun) Column {
	if !run.Real() {
		return Column{Heading: SimulatorHeading(), Parts: run.Result.Parts}
	}
	if caveat.HasSimulatedEnsemble(run.Result) {
		return Column{Heading: RealHeading(1), Parts: run.Result.Parts}
	}
	servers := 0
	for _, n := range run.Trace.Nodes {
		if n.Role == trace.Server {
			servers++
		}
	}
	return Column{Heading: RealHeading(servers), Parts: run.Result.Parts}
}
