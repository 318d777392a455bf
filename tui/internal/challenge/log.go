package challenge

import (
	"lockstep/internal/check"
	"lockstep/internal/course/board"
	"lockstep/internal/presentation/look"
	"lockstep/tui/internal/boardview"
	"lockstep/tui/internal/chrome"
)

// logBox is like [Model.logPane], but draws a frame.
func (m *Model) logBox(w, h int) (box, overflow []string) {
	rows, overflow := m.logPane(w-frame, max(0, h-frame))
	return m.look.Box(messages.T("events"), rows, w, max(0, h), false), overflow
}

// A stackedLog is the log beneath a menu of the full width.
type stackedLog struct {
	rows     []string
	isFramed bool // the first row is a top border, which replaces the menu's bottom one
}

// stackedLog is like [Model.logPane] for the h rows beneath the menu. They continue its frame if they are enough.
func (m *Model) stackedLog(h int, menuIsFramed bool) (log stackedLog, overflow []string) {
	const sharedBorder = 1
	log.isFramed = menuIsFramed && h >= minFramedLogHeight
	if log.isFramed {
		log.rows, overflow = m.logBox(m.w, h+sharedBorder)
	} else {
		log.rows, overflow = m.logPane(m.w, h)
	}
	return log, overflow
}

// below returns the lines of the menu and the log.
func (log stackedLog) below(l *look.Look, menu []string) []string {
	if log.isFramed {
		return chrome.Stack(l, menu, log.rows)
	}
	return append(menu, log.rows...)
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
	switch {
	case m.notice != "":
		return m.paragraph(look.Voice, m.notice, w)
	case m.showsDeadEnd():
		return m.paragraph(look.Bad, m.Position.Verdict[0], w)
	}
	return nil
}

// showsDeadEnd reports whether the player knows that the game is lost, because no move is left or a hint has said so.
func (m *Model) showsDeadEnd() bool {
	p := m.Position
	isTold := p.Outlook == check.DeadEnd && m.notice != "" && m.notice == p.Hint
	return isTold || len(p.Choices) == 0 && !m.hasWon()
}

// latestMove renders the whole of the latest move or, after a win, the selected one, for a log of w cells.
func (m *Model) latestMove(w int) []string {
	entries, selected := m.logEntries()
	return boardview.CurrentEntry(m.look, entries, selected, w-1)
}

// logRows renders the end of the log in at most h rows or, after a win, the part around the selected move.
func (m *Model) logRows(w, h int) []string {
	entries, selected := m.logEntries()
	return boardview.Log(m.look, entries, selected, w, h)
}

// logEntries returns the moves so far, and the index of the selected one, which is negative before a win.
func (m *Model) logEntries() (entries []board.Entry, selected int) {
	if m.hasWon() {
		return m.Position.Board.Log, m.move
	}
	for _, text := range m.board.Log {
		entries = append(entries, board.Entry{Text: text})
	}
	return entries, -1
}
