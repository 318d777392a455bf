package boardview

import (
	"fmt"
	"strings"

	"lockstep/internal/board"
	"lockstep/tui/internal/click"
	"lockstep/tui/look"
)

// LogRows names the entries of a log that has a selection, as click targets.
const LogRows = "log"

// Log renders at most h rows of numbered entries, which include the selected one. If selected is negative, no entry is
// marked, and the rows end with the last entry.
func Log(l *look.Look, entries []board.Entry, selected, w, h int) []string {
	rows, from, to := logRows(l, entries, selected, w)
	h = max(0, min(h, len(rows)))
	top := max(0, min(to+1-h, from, len(rows)-h)) // one row of the next move shows that there is more
	return rows[top : top+h]
}

// logRows renders all entries. The selected one occupies the rows [from, to).
func logRows(l *look.Look, entries []board.Entry, selected, w int) (rows []string, from, to int) {
	digits := max(2, len(fmt.Sprint(len(entries))))
	margin := digits + 3
	for i, entry := range entries {
		pointer, role, numberRole := " ", look.Normal, look.Faint
		if i == selected {
			pointer, role, numberRole = l.Signs.Point, look.Select, look.Select
			from = len(rows)
		}
		separator := "."
		if entry.Repeats {
			separator = l.Signs.Dotted
		}
		lead := l.Paint(numberRole, fmt.Sprintf("%s%*d%s ", pointer, digits, i+1, separator))
		for _, line := range l.Wrap(role, l.Transliterate(entry.Text), w-margin) {
			row := lead + line
			if selected >= 0 {
				row = click.Item(l, LogRows, i, row)
			}
			rows = append(rows, row)
			lead = strings.Repeat(" ", margin)
		}
		if i == selected {
			to = len(rows)
		}
	}
	if selected < 0 {
		return rows, len(rows), len(rows)
	}
	return rows, from, to
}
