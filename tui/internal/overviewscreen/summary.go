package overviewscreen

import (
	"slices"
	"strings"

	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/scene/overview"
	"lockstep/tui/internal/chrome"
)

// summary draws the table of outcomes and the text below it in at most h lines.
func (m *Model) summary(h int) []string {
	s := m.overview.Summary
	title := strings.ToUpper(s.Term)
	table := append(m.table(), m.hang("", look.Faint, s.Footnote)...)
	means, notes := m.hang("", look.Normal, s.Means), m.notes(s.Notes)
	if m.isFolded() && len(m.table()) <= h {
		if len(table) > h { // only the box can scroll
			table = m.table()
			notes = append(notes, m.hang("", look.Faint, s.Footnote)...)
		}
		return chrome.JoinColumns(m.look, look.Indent(table), m.box(title, h, means, notes), m.w, h)
	}
	needed := len(means) + len(notes) + frameHeight
	if len(table)+needed > h { // the rule gives way before the text has to scroll
		table = slices.DeleteFunc(table, func(line string) bool { return line == m.rule() })
	}
	if len(table)+needed > h {
		return m.box(msg.T("results"), h, table, m.hang("", look.Title, title), means, notes)
	}
	if len(means) > 0 {
		needed++ // a blank line below the definition
	}
	if framed := len(table) + frameHeight; framed+needed <= h {
		table = m.box(msg.T("results"), framed, table)
	} else {
		table = look.Indent(look.Indent(table))
	}
	return append(table, m.box(title, h-len(table), means, notes)...)
}

// outcomes returns the rows of the table, including the user's predictions.
func (m *Model) outcomes() []overview.SummaryRow {
	if !m.prediction.isSubmitted {
		return m.overview.Summary.Outcomes
	}
	predictions := overview.SummaryRow{Label: msg.T("outcome.prediction")}
	for run := range m.overview.Runs {
		v := m.verdict(run)
		predictions.Cells = append(predictions.Cells, overview.Cell{Text: v.Brief, Alarm: !v.Correct})
	}
	return append(slices.Clone(m.overview.Summary.Outcomes), predictions)
}

func (m *Model) table() []string {
	const minGap, maxGap = 2, 8
	columns := [][]string{{""}}
	for _, name := range m.overview.Names {
		columns = append(columns, []string{name})
	}
	outcomes := m.outcomes()
	for _, o := range outcomes {
		columns[0] = append(columns[0], o.Label)
		for i, cell := range o.Cells {
			columns[i+1] = append(columns[i+1], m.look.Transliterate(cell.Text))
		}
	}
	gaps := len(columns) - 1
	widths, total := columnWidths(columns, m.columnWidth()-4-minGap*gaps)
	gap := min((m.columnWidth()-4-total)/gaps, maxGap)
	var lines []string
	for row := range columns[0] {
		var cells [][]string
		height := 0
		for i, column := range columns {
			cells = append(cells, m.look.Wrap(cellRole(outcomes, row, i), column[row], widths[i]))
			height = max(height, len(cells[i]))
		}
		for i := range cells {
			cells[i] = m.look.FitAll(cells[i], widths[i]+gap, height)
		}
		for _, line := range look.Beside(cells...) {
			lines = append(lines, strings.TrimRight(line, " "))
		}
		if row == 0 {
			lines = append(lines, m.rule())
		}
	}
	return lines
}

// rule draws the line beneath the headings of the table.
func (m *Model) rule() string {
	return m.look.Paint(look.Faint, strings.Repeat(m.look.Signs.Horizontal, m.columnWidth()-4))
}

// cellRole counts the headings as row 0, and the labels as column 0.
func cellRole(outcomes []overview.SummaryRow, row, column int) look.Role {
	switch {
	case row == 0:
		return look.Title
	case column > 0 && outcomes[row-1].Cells[column-1].Alarm:
		return look.Bad
	}
	return look.Normal
}

// columnWidths narrows the widest columns until all fit in limit cells.
func columnWidths(columns [][]string, limit int) (widths []int, total int) {
	for _, column := range columns {
		widths = append(widths, widest(column))
		total += widest(column)
	}
	for ; total > limit; total-- {
		widths[slices.Index(widths, slices.Max(widths))]--
	}
	return widths, total
}
