package challenge

import (
	"lockstep/internal/course/board"
	"lockstep/tui/internal/boardview"
	"lockstep/tui/look"
)

// logBox is like [Model.logPane], but draws a frame.
func (m *Model) logBox(w, h int) (box, overflow []string) {
	rows, overflow := m.logPane(w-frame, max(0, h-frame))
	return m.look.Box(messages.T("events"), rows, w, max(0, h), false), overflow
}

// logPane renders the end of the log, followed by the status, in at most h rows. If the status does not fit, it returns
// that separately, in lines that take the place of the goal.
func (m *Model) logPane(w, h int) (rows, overflow []string) {
	status := m.status(w)
	if len(status) > h {
		status, overflow = nil, m.status(m.textWidth())
	}
	if status == nil && overflow == nil && len(m.Position.Moves) == 0 {
		status = m.paragraph(look.Faint, screenText.T("rules"), w)
		if len(status) > h {
			status = m.paragraph(look.Faint, screenText.T("rules.short"), w)
		}
	}
	return append(m.logRows(w-1, h-len(status)), status...), overflow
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
