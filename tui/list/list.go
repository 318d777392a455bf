// Package list selects the visible part of a scrolling list and maps screen lines to its rows.
package list

import (
	"strconv"

	"lockstep/internal/i18n"
	"lockstep/trace/story"
	"lockstep/tui/look"
)

var msg = i18n.Area("tui")

// English holds the messages of lists, by key.
var English = story.Catalogue(msg.English())

// Lines is which row of a list is on which line of its box.
type Lines struct {
	top int   // the first line of the list
	of  []int // the rows, line by line; −1: none
}

// Note remembers the rows that are drawn from a line on, some of which begin with lines of heading.
func (l *Lines) Note(top int, rows [][]string, headings []int, from, to int) {
	l.top, l.of = top, nil
	for i := from; i < to; i++ {
		for n := range rows[i] {
			row := i
			if i < len(headings) && n < headings[i] {
				row = -1
			}
			l.of = append(l.of, row)
		}
	}
}

// At is the row on a line of the box.
func (l *Lines) At(line int) (int, bool) {
	if line -= l.top; line < 0 || line >= len(l.of) || l.of[line] < 0 {
		return 0, false
	}
	return l.of[line], true
}

// Around picks the rows that are seen where there is room for so many lines: whole ones, with the
// chosen one about in the middle.
func Around(rows [][]string, chosen, room int) (from, to int) {
	from, to = chosen, chosen
	fits := func(i int) bool { return i >= 0 && i < len(rows) && len(rows[i]) <= room }
	take := func(i int) { room -= len(rows[i]) }
	if chosen < len(rows) {
		take(chosen)
		to++
	}
	for above := room / 2; fits(from-1) && len(rows[from-1]) <= above; {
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

// Span says which part of a list is on the screen, and whether it goes on; nothing if all of it is.
func Span(l *look.Look, from, to, all int) string {
	if from == 0 && to >= all {
		return ""
	}
	text := "  " + msg.T("range", "from", strconv.Itoa(from+1), "to", strconv.Itoa(to), "all", strconv.Itoa(all))
	if from > 0 {
		text += " ↑"
	}
	if to < all {
		text += " ↓"
	}
	return l.Spell(text)
}
