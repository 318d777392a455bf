package reflow

import (
	"slices"
	"strings"

	"lockstep/internal/text/cells"
)

const columnGap = "  "

// A Table aligns rows of cells by their display width. A row may lack its last cells.
type Table struct {
	Indent     string
	AlignRight []int // indexes of columns
	Rows       [][]string
}

// Lines lays out the table for w cells, or for any width if w is 0. If the table is too wide, the cells of its widest
// columns wrap. If that is not enough, it is split into blocks of columns, which each start with the first column.
func (t Table) Lines(w int) (lines []string) {
	widths := t.measure(cells.Width)
	blocks := [][]int{indexes(len(widths))}
	if w > 0 {
		room := w - len(t.Indent)
		narrowest := t.measure(widestWord)
		if totalWidth(narrowest) > room {
			blocks = splitColumns(widths, room)
		} else {
			shrink(widths, narrowest, room)
		}
	}
	for i, block := range blocks {
		if i > 0 {
			lines = append(lines, "")
		}
		for _, row := range t.Rows {
			lines = append(lines, t.rowLines(row, block, widths)...)
		}
	}
	return lines
}

// measure returns the greatest width of a cell in each column.
func (t Table) measure(width func(string) int) (widths []int) {
	for _, row := range t.Rows {
		for i, cell := range row {
			if i == len(widths) {
				widths = append(widths, 0)
			}
			widths[i] = max(widths[i], width(cell))
		}
	}
	return widths
}

func widestWord(cell string) (width int) {
	for _, word := range split(cell) {
		width = max(width, word.width)
	}
	return width
}

func indexes(n int) (all []int) {
	for i := range n {
		all = append(all, i)
	}
	return all
}

func totalWidth(widths []int) int {
	total := -len(columnGap)
	for _, width := range widths {
		total += len(columnGap) + width
	}
	return total
}

// shrink narrows the widest columns until all fit in room. The narrowest widths must fit.
func shrink(widths, narrowest []int, room int) {
	for totalWidth(widths) > room {
		widest := -1
		for i, width := range widths {
			if width > narrowest[i] && (widest < 0 || width >= widths[widest]) {
				widest = i
			}
		}
		widths[widest]--
	}
}

// splitColumns returns blocks of column indexes that fit in room. Each has the first column and at least one other.
func splitColumns(widths []int, room int) (blocks [][]int) {
	block, used := []int{0}, widths[0]
	for i := 1; i < len(widths); i++ {
		needed := len(columnGap) + widths[i]
		if len(block) > 1 && used+needed > room {
			blocks = append(blocks, block)
			block, used = []int{0}, widths[0]
		}
		block = append(block, i)
		used += needed
	}
	return append(blocks, block)
}

// rowLines returns the given columns of a row. It has several lines if a cell wraps.
func (t Table) rowLines(row []string, columns, widths []int) (lines []string) {
	wrapped, height := make([][]string, len(widths)), 1
	for _, i := range columns {
		if i < len(row) {
			wrapped[i] = t.cellLines(row[i], i, widths[i])
			height = max(height, len(wrapped[i]))
		}
	}
	for n := range height {
		var parts []string
		for _, i := range columns {
			part := ""
			if n < len(wrapped[i]) {
				part = wrapped[i][n]
			}
			if slices.Contains(t.AlignRight, i) {
				part = cells.PadLeft(part, widths[i])
			}
			parts = append(parts, cells.Pad(part, widths[i]))
		}
		lines = append(lines, trimSpaces(t.Indent+strings.Join(parts, columnGap)))
	}
	return lines
}

// cellLines wraps a cell. The first column has a hanging indent, because it shows where a row starts.
func (t Table) cellLines(cell string, column, width int) []string {
	words, indent := split(cell), 0
	if column == 0 && widestWord(cell)+plainIndent <= width {
		indent = plainIndent
	}
	return fill(words, width, indent)
}
