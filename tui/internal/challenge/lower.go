package challenge

import (
	"slices"
	"strconv"
	"strings"

	"lockstep/internal/board"
	"lockstep/internal/course"
	"lockstep/tui/internal/boardview"
	"lockstep/tui/internal/chrome"
	"lockstep/tui/internal/click"
	"lockstep/tui/list"
	"lockstep/tui/look"
)

// menuRows names the options as click targets.
const menuRows = "menu"

// menuBox renders the options. If they do not all fit, it shows those around the selected one.
func (m *Model) menuBox(lay layout) []string {
	title, inner := messages.T("choices"), lay.menuWidth-frame
	if m.hasWon() {
		title = messages.T("onward")
	}
	var rows []string
	if m.endsItem() {
		rows = []string{" " + chrome.Button(m.look, course.ContinueLabel(), inner-1)}
	}
	var options [][]string
	for i, o := range m.options() {
		options = append(options, m.optionRows(o, i, inner))
	}
	from, to := list.VisibleRange(options, m.selected, lay.menuHeight-frame-len(rows))
	rows = append(rows, slices.Concat(options[from:to]...)...)
	return m.look.Box(title+list.RangeLabel(m.look, from, to, len(options)), rows, lay.menuWidth, lay.menuHeight, true)
}

// optionRows renders the option with the given index in rows of w cells.
func (m *Model) optionRows(o option, index, w int) (rows []string) {
	role, sign := look.Normal, " "
	if index == m.selected && !m.endsItem() {
		role, sign = look.Select, m.look.Signs.Point
	} else if o.Fault {
		role = look.Bad
	}
	lead := " " + sign + m.look.Paint(look.Key, strconv.Itoa(o.Number)) + " "
	for _, line := range m.look.Wrap(role, m.look.Transliterate(o.Text), w-look.Width(lead)) {
		rows = append(rows, click.Item(m.look, menuRows, index, m.look.Fit(lead+line, w)))
		lead = strings.Repeat(" ", look.Width(lead))
	}
	return rows
}

// logBox renders the end of the log, followed by the status. If the status does not fit, it returns that separately, in
// lines that take the place of the goal.
func (m *Model) logBox(w, h int) (box, overflow []string) {
	inner, rows := w-frame, h-frame
	status := m.status(inner)
	if len(status) > rows {
		status, overflow = nil, m.status(m.w)
	}
	if status == nil && overflow == nil && len(m.Position.Moves) == 0 {
		status = m.paragraph(look.Faint, screenText.T("rules"), inner)
		if len(status) > rows {
			status = m.paragraph(look.Faint, screenText.T("rules.short"), inner)
		}
	}
	return m.look.Box(messages.T("events"), append(m.logRows(inner-1, rows-len(status)), status...), w, h, false), overflow
}

// status renders a notice or the dead end, if there is one. While a move is left, only a hint tells the player that the
// game is lost.
func (m *Model) status(w int) []string {
	switch p := m.Position; {
	case m.notice != "":
		return m.paragraph(look.Voice, m.notice, w)
	case len(p.Choices) == 0 && !m.hasWon():
		return m.paragraph(look.Bad, p.Verdict[0], w)
	}
	return nil
}

// logRows renders the end of the log in at most h rows or, after a win, the part around the selected move.
func (m *Model) logRows(w, h int) []string {
	if m.hasWon() {
		return boardview.Log(m.look, m.Position.Board.Log, m.move, w, h)
	}
	var entries []board.Entry
	for _, text := range m.board.Log {
		entries = append(entries, board.Entry{Text: text})
	}
	return boardview.Log(m.look, entries, -1, w, h)
}
