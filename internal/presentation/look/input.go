package look

import (
	"lockstep/internal/text/cells"
	"lockstep/internal/text/termtext"
)

// Input draws the part of a text field around its cursor, in at most w cells. The cursor is before rune number at. It
// is drawn as a bar, so that it is visible without colors.
func (l *Look) Input(value string, at, w int) string {
	text, from := []rune(value), at
	for from > 0 && Width(string(text[from-1:at])) < w {
		from--
	}
	cursor := l.Paint(Focus, l.Signs.Vertical)
	if l.MarksClicks { // the app reads the marks
		cursor = termtext.Caret + cursor
	}
	return cells.Truncate(string(text[from:at])+cursor+string(text[at:]), w, "")
}
