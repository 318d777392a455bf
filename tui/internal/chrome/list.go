package chrome

import (
	"strconv"

	"lockstep/internal/i18n"
	"lockstep/internal/presentation/look"
)

// This file selects the visible part of a scrolling list and maps screen lines to its rows.

var listMessages = i18n.Area("tui")

// ListLines maps the lines of a box to the list rows drawn on them.
type ListLines struct {
	top   int   // box line on which the list starts
	rowAt []int // row index for each line
}

// Record notes that rows[from:to] are drawn in the box, starting at the line with index top.
func (l *ListLines) Record(top int, rows [][]string, from, to int) {
	l.top, l.rowAt = top, nil
	for i := from; i < to; i++ {
		for range rows[i] {
			l.rowAt = append(l.rowAt, i)
		}
	}
}

// At returns the index of the row on the given line of the box, and reports whether there is one.
func (l *ListLines) At(line int) (int, bool) {
	line -= l.top
	if line < 0 || line >= len(l.rowAt) {
		return 0, false
	}
	return l.rowAt[line], true
}

// VisibleRange returns the range rows[from:to] to show in height lines. It includes only whole rows, and keeps the
// selected row near the middle. The selected row is included even if it is taller than height.
func VisibleRange(rows [][]string, selected, height int) (from, to int) {
	from, to = selected, selected
	fits := func(i int) bool { return i >= 0 && i < len(rows) && len(rows[i]) <= height }
	take := func(i int) { height -= len(rows[i]) }
	if selected < len(rows) {
		take(selected)
		to++
	}
	for above := height / 2; fits(from-1) && len(rows[from-1]) <= above; {
		from--
		take(from)
		above -= len(rows[from])
	}
	for ; fits(to); to++ {
		take(to)
	}
	for fits(from - 1) {
		from--
		take(from)
	}
	return from, to
}

// RangeLabel returns a label for the visible range [from, to) of a list that has total items, with arrows where the
// list continues. It returns "" if the whole list is visible.
func RangeLabel(l *look.Look, from, to, total int) string {
	if from == 0 && to >= total {
		return ""
	}
	text := "  " + listMessages.T("range", "from", strconv.Itoa(from+1), "to", strconv.Itoa(to), "all", strconv.Itoa(total))
	if from > 0 {
		text += " ↑"
	}
	if to < total {
		text += " ↓"
	}
	return l.Transliterate(text)
}
