package boardview

import (
	"slices"

	"lockstep/tui/internal/fold"
	"lockstep/tui/internal/topology"
	"lockstep/tui/look"
)

// RenderFolded is like [View.Render] for a wide, low window. The code and the log, or else the picture, are at the left.
// The text is at the right, and must have been wrapped for that column.
func (v *View) RenderFolded(l *look.Look, w, h int, text Text) []string {
	room := max(0, h-len(text.Hint))
	var left []string
	right := text.Verdict
	if v.showsCode(h) {
		left = v.codeAndLog(l, fold.LeftWidth(w), h)
	} else {
		left = v.drawPicture(l, fold.LeftWidth(w), topology.SizeFor(h))
		if spare := room - len(right); spare > border {
			right = slices.Concat(right, v.logAndLine(l, fold.RightWidth(w), spare))
		}
	}
	return fold.JoinColumns(l, left, append(l.FitAll(right, fold.RightWidth(w), room), text.Hint...), w, h)
}
