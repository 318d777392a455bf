package pagedata

import (
	"lockstep/internal/presentation/pane"
	"lockstep/internal/presentation/scene"
	"lockstep/internal/presentation/scene/svg"
	"lockstep/trace"
)

// A Picture holds the same frames in two layouts.
type Picture struct {
	Wide   *svg.Film `json:"wide"`
	Narrow *svg.Film `json:"narrow"`

	// Lifelines applies to the frames that are added next.
	Lifelines svg.Lifelines `json:"-"`

	cursor *trace.Cursor
	label  svg.Labeler
}

// NewPicture returns a picture of t without frames. Its wide layout has the given width.
func NewPicture(t *trace.Trace, width int) *Picture {
	return &Picture{Wide: svg.NewFilm(width), Narrow: svg.NewFilm(svg.Narrow), cursor: t.Cursor(), label: pane.MessageLabeler(t)}
}

// Add adds a frame that plays the messages of the events [from, to), and ends with s. lead is the client that the
// narration follows, or [trace.NoNode].
func (p *Picture) Add(s *scene.Scene, from, to int, lead trace.Node) {
	p.cursor.Seek(to)
	step := svg.Step{Scene: s, Hops: scene.Hops(p.cursor, from), Lead: lead, Label: p.label, Lifelines: p.Lifelines}
	svg.AddStep(step, p.cursor, p.Wide, p.Narrow)
}

// LastPicture returns a picture whose only frame is the end of t.
func LastPicture(t *trace.Trace, s *scene.Scene, from int) *Picture {
	p := NewPicture(t, svg.Half)
	p.Add(s, from, t.Len(), trace.NoNode)
	return p
}
