package look

import (
	"lockstep/internal/text/cells"
	"lockstep/internal/text/termtext"
)

// Input draws the part of a text field around its cursor, in at most w cells. It only marks the place between the two texts,
// because the terminal draws the cursor there.
func (l *Look) Input(before, after string, w int) string {
	if after == "" {
		after = " " // the cursor needs a cell
	}
	text := []rune(before)
	from := len(text)
	for from > 0 && Width(string(text[from-1:])) < w {
		from--
	}
	visible := string(text[from:])
	after = cells.Truncate(after, w-Width(visible), "")
	if l.MarksClicks { // the app reads the marks
		visible += termtext.Caret
	}
	return visible + after
}
