package boardview

import (
	"slices"

	"lockstep/internal/presentation/look"
	"lockstep/tui/internal/chrome"
	"lockstep/tui/internal/topology"
)

// RenderFolded is like [View.Render] for a wide, low window. The code and the log, or else the picture, are at the left.
// The text is at the right, and must have been wrapped for that column.
func (v *View) RenderFolded(l *look.Look, w, h int, text Text) []string {
	room := max(0, h-len(text.Hint))
	var left []string
	right := text.Verdict
	if v.showsCode(h) {
		left = v.codeAndLog(l, chrome.LeftWidth(w), h)
	} else {
		left = v.drawPicture(l, chrome.LeftWidth(w), topology.SizeFor(h), chrome.Spacing{})
		if spare := room - len(right); spare > border {
			right = slices.Concat(right, v.logAndLine(l, chrome.RightWidth(w), spare))
		}
	}
	return chrome.JoinColumns(l, left, append(l.FitAll(right, chrome.RightWidth(w), room), text.Hint...), w, h)
}
