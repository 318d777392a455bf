package pane

import (
	"strings"

	"lockstep/internal/presentation/look"
)

// A lineCanvas is one line of the sequence diagram or the timeline.
type lineCanvas struct{ canvas *look.Canvas }

func newLineCanvas(l *look.Look, w int) lineCanvas { return lineCanvas{look.NewCanvas(l, w, 1)} }

// put draws text starting at position x. It draws rune by rune, so runes of zero width are dropped.
func (c lineCanvas) put(x int, text string, role look.Role) {
	for r := range strings.SplitSeq(text, "") {
		x = c.canvas.Text(x, 0, r, role)
	}
}

func (c lineCanvas) render() string { return c.canvas.Lines()[0] }
