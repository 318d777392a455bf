package topology

import (
	"slices"

	"lockstep/internal/scene"
	"lockstep/tui/internal/canvas"
	"lockstep/tui/look"
)

// MinFigureHeight is the height that a figure needs for an entry, a bent edge and a labeled client.
const MinFigureHeight = 5

var figureStyle = graphStyle{sizes: []graphSize{{3, 4, 3}, {3, 3, 2}, {3, 2, 2}, {1, 2, 2}}}

// Figure draws only the entries, the clients and the lines between them, in h lines of w cells. It returns nil if they
// do not fit.
func Figure(s *scene.Scene, l *look.Look, w, h int) []string {
	if w <= 0 || h < MinFigureHeight {
		return nil
	}
	p := newPicture(s, l, w, h)
	if p.drawGraph(rect{0, 0, w, h}, figureStyle, hasNotes(s)) == nil {
		return nil
	}
	return p.Lines()
}

// newPicture returns a blank picture for s, whose form must also fit the given other scenes of its run.
func newPicture(s *scene.Scene, l *look.Look, w, h int, run ...*scene.Scene) *Picture {
	p := &Picture{canvas: canvas.New(l, w, h), width: w, height: h, scene: s, run: append(slices.Clip(run), s)}
	p.canvas.Strict = true
	return p
}
