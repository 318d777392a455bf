package player

import (
	"strings"

	"lockstep/internal/course/board"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/pane"
	"lockstep/internal/text/mistake"
	"lockstep/tui/internal/boardview"
	"lockstep/tui/internal/textedit"
)

// colorLine highlights a line of the editor as the board does.
func colorLine(l *look.Look, line string) (pieces []textedit.Piece) {
	for _, span := range board.Highlight(line) {
		paint := func(text string) string { return l.Paint(pane.RoleOf(span), text) }
		pieces = append(pieces, textedit.Piece{Size: len(span.Text), Paint: paint})
	}
	return pieces
}

// A problem is an error that the editor shows under its line. It stays while the user corrects the code, until that is run.
// A nil problem shows nothing.
type problem struct {
	err      *mistake.Error
	line     int
	isEdited bool // the text has changed, so the error may be gone
}

func newProblem(err *mistake.Error) *problem {
	if err == nil || err.Line == 0 {
		return nil
	}
	return &problem{err: err, line: err.Line}
}

// follow keeps the problem under its line after an edit that began in the given line.
func (p *problem) follow(before, after string, edited int) {
	if p == nil {
		return
	}
	p.isEdited = true
	if edited < p.line {
		p.line = max(edited, p.line+strings.Count(after, "\n")-strings.Count(before, "\n"))
	}
}

// rows wraps the message to w cells. It follows a caret at the error's column if it fits in one row there.
func (p *problem) rows(l *look.Look, w int) (rows []string) {
	message := l.Transliterate(i18n.Diagnostic(p.err.Message()))
	role, lead := look.Bad, strings.Repeat(" ", max(0, p.err.Column-1))+"^ "
	if p.isEdited {
		role = look.Faint
	}
	if look.Width(lead+message) > w || strings.Contains(message, "\n") {
		lead = l.Signs.Fault + " "
	}
	for line := range strings.SplitSeq(message, "\n") {
		for _, row := range boardview.WrapClauses(line, max(1, w-look.Width(lead))) {
			rows = append(rows, l.Paint(role, lead+row))
			lead = strings.Repeat(" ", look.Width(lead))
		}
	}
	return rows
}

// fitsIn reports whether the message and its line fit in an area.
func (p *problem) fitsIn(l *look.Look, w, h int) bool { return p != nil && len(p.rows(l, w)) < h }

func (p *problem) note(l *look.Look) *textedit.Note {
	if p == nil {
		return nil
	}
	return &textedit.Note{Line: p.line, Rows: func(w int) []string { return p.rows(l, w) }}
}
