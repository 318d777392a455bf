package costs

import (
	"strings"

	"lockstep/internal/i18n"
	"lockstep/internal/text/cells"
	"lockstep/scenarios"
)

// SideBySide returns the lines of a table with a row for each figure and a column for each named run. Columns that do not
// fit in width cells continue in another table below.
func SideBySide(names []string, figures []scenarios.Figure, width int) (lines []string) {
	labels := textColumn{heading: []string{i18n.Display.T("beside.title")}}
	for _, f := range figures {
		labels.values = append(labels.values, f.Label)
	}
	room := width - len(gap) - labels.width()
	var block []textColumn
	used := 0
	for i, name := range names {
		column := textColumn{heading: wrapName(name, room-len(gap))}
		for _, f := range figures {
			column.values = append(column.values, f.Values[i])
		}
		if block != nil && used+len(gap)+column.width() > room {
			lines = append(lines, blockLines(labels, block)...)
			lines = append(lines, "")
			block = nil
			used = 0
		}
		block = append(block, column)
		used += len(gap) + column.width()
	}
	return append(lines, blockLines(labels, block)...)
}

// A textColumn is a column of a table. Its heading may take several lines.
type textColumn struct{ heading, values []string }

func (c textColumn) width() int { return widest(c.heading, c.values) }

// cell returns the text in the given row, in a table whose headings take headingRows rows.
func (c textColumn) cell(row, headingRows int) string {
	switch blankRows := headingRows - len(c.heading); {
	case row < blankRows:
		return ""
	case row < headingRows:
		return c.heading[row-blankRows]
	}
	return c.values[row-headingRows]
}

func blockLines(labels textColumn, columns []textColumn) (lines []string) {
	headingRows := len(labels.heading)
	for _, c := range columns {
		headingRows = max(headingRows, len(c.heading))
	}
	for row := range headingRows + len(labels.values) {
		var line strings.Builder
		line.WriteString(gap + cells.Pad(labels.cell(row, headingRows), labels.width()))
		for _, c := range columns {
			line.WriteString(gap + cells.PadLeft(c.cell(row, headingRows), c.width()))
		}
		lines = append(lines, strings.TrimRight(line.String(), " "))
	}
	return lines
}
