package parttable

import (
	"strings"

	"lockstep/internal/analysis/partjudge"
	"lockstep/internal/presentation/look"
	"lockstep/internal/text/cells"
	"lockstep/scenarios"
)

// This file draws the table of a script's parts in a terminal.

// StatusRole returns the color of a status.
func StatusRole(s Status) look.Role {
	return map[Status]look.Role{
		Held:     look.Holder,
		Broken:   look.Bad,
		Untested: look.Waiter,
		Running:  look.Voice,
		Open:     look.Faint,
	}[s]
}

// StatusSign returns the mark of a status.
func StatusSign(l *look.Look, s Status) string {
	return map[Status]string{
		Held:     l.Signs.Recovery,
		Broken:   l.Signs.Fault,
		Untested: "?",
		Running:  l.Signs.Point,
		Open:     "-",
	}[s]
}

// Detail says which reasons stand under their rows.
type Detail int

// These are the levels of detail.
const (
	NoReasons      Detail = iota
	ProblemReasons        // all but the evidence that the lock held
	AllReasons
)

// Shows reports whether a reason appears at this level of detail.
func (d Detail) Shows(reason Reason) bool {
	return d == AllReasons || d == ProblemReasons && reason.Status != Held
}

// TerminalLines renders a table in lines of at most w cells, and cuts the titles if that is too narrow. A column is as wide as any
// outcome, so that it does not move while a run goes on.
func TerminalLines(t *Table, l *look.Look, w int, detail Detail) []string {
	const gap, sign = 2, 2
	titleWidth, cellWidth := cells.Width(t.Headings[0]), 0
	for _, row := range t.Rows {
		titleWidth = max(titleWidth, cells.Width(row.Title))
	}
	for _, outcome := range partjudge.Outcomes {
		cellWidth = max(cellWidth, sign+cells.Width(CellOf(scenarios.PartResult{Outcome: string(outcome)}).Text))
	}
	for _, heading := range t.Headings[1:] {
		cellWidth = max(cellWidth, cells.Width(heading))
	}
	columns := len(t.Headings) - 1
	titleWidth = max(1, min(titleWidth, w-columns*(gap+cellWidth)))
	line := func(title string, texts []string) string {
		var text strings.Builder
		text.WriteString(l.Fit(l.Cut(l.Transliterate(title), titleWidth), titleWidth))
		for _, cell := range texts {
			text.WriteString(strings.Repeat(" ", gap) + l.Fit(cell, cellWidth))
		}
		return strings.TrimRight(text.String(), " ")
	}
	lines := []string{l.Paint(look.Title, line(t.Headings[0], t.Headings[1:]))}
	for _, row := range t.Rows {
		texts := make([]string, columns)
		for i, c := range row.Cells {
			if c.Status != "" {
				texts[i] = l.Paint(StatusRole(c.Status), StatusSign(l, c.Status)+" "+c.Text)
			}
		}
		lines = append(lines, line(row.Title, texts))
		for _, reason := range row.Reasons {
			if detail.Shows(reason) {
				lines = append(lines, reasonLines(l, reason, w)...)
			}
		}
	}
	return lines
}

// ReasonRole returns the color of a reason. The evidence that a lock held is there to be checked, and need not stand out.
func ReasonRole(reason Reason) look.Role {
	if reason.Status == Held {
		return look.Faint
	}
	return StatusRole(reason.Status)
}

func reasonLines(l *look.Look, reason Reason, w int) (lines []string) {
	const indent = "  "
	for _, line := range l.Wrap(ReasonRole(reason), l.Transliterate(reason.Text), w-len(indent)) {
		lines = append(lines, indent+line)
	}
	return lines
}
