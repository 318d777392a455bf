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
	for i := range entries {
		sign, role := " ", look.Normal
		if i == selected {
			sign, role = l.Signs.Point, look.Select
			from = len(rows)
		}
		entry := moveRows(l, entries, i, sign, role, w)
		if selected >= 0 {
			entry = clickable(l, entry, i)
		}
		rows = append(rows, entry...)
		if i == selected {
			to = len(rows)
		}
	}
	if selected < 0 {
		return rows, len(rows), len(rows)
	}
	return rows, from, to
}

// moveRows renders the entry with index i after a sign and its number.
func moveRows(l *look.Look, entries []board.Entry, i int, sign string, role look.Role, w int) (rows []string) {
	digits, separator, numberRole := max(2, len(fmt.Sprint(len(entries)))), ".", role
	if entries[i].Repeats {
		separator = l.Signs.Dotted
	}
	if role == look.Normal {
		numberRole = look.Faint
	}
	lead := l.Paint(numberRole, fmt.Sprintf("%s%*d%s ", sign, digits, i+1, separator))
	margin := look.Width(lead)
	for _, line := range l.Wrap(role, l.Transliterate(entries[i].Text), w-margin) {
		rows = append(rows, lead+line)
		lead = strings.Repeat(" ", margin)
	}
	return rows
}

// clickable makes the rows of the entry with index i click targets.
func clickable(l *look.Look, rows []string, i int) []string {
	for n, row := range rows {
		rows[n] = click.Item(l, LogRows, i, row)
	}
	return rows
}
