package topology

import (
	"slices"

	"lockstep/tui/internal/bigtext"
	"lockstep/tui/look"
)

// A Damage is what a win has broken: a large figure between a title and a caption.
type Damage struct {
	Title    string
	Figure   string   // see [bigtext.Draw]
	Captions []string // alternatives, the longest first
}

// DamageHeight is the height of [Damage.Draw].
const DamageHeight = frameHeight + int(bigtext.Small)

// padding is the width of a frame and of the space inside it.
const padding = 4

// Width returns the width that the box needs for its longest caption and a figure of the given size.
func (d *Damage) Width(l *look.Look, size bigtext.Size) int {
	figure := bigtext.Draw(l, d.Figure, size)[0]
	return max(look.Width(figure), look.Width(d.Title), look.Width(d.Captions[0])) + 2*padding
}

// Draw returns the box by itself.
func (d *Damage) Draw(l *look.Look) []string {
	w := d.Width(l, bigtext.Small)
	p := newPicture(nil, l, w, DamageHeight)
	d.draw(p, rect{0, 0, w, DamageHeight}, bigtext.Small)
	return bigtext.Solid(l, p.Lines())
}

// sizeFor returns the size of the figure for a box that should take at most w by h cells. It is never plain.
func (d *Damage) sizeFor(l *look.Look, w, h int) bigtext.Size {
	large := bigtext.Draw(l, d.Figure, bigtext.Large)
	if look.Width(large[0])+padding <= w && len(large)+frameHeight <= h {
		return bigtext.Large
	}
	return bigtext.Small
}

func (d *Damage) draw(p *Picture, r rect, size bigtext.Size) {
	figure := bigtext.Draw(p.canvas.Look, d.Figure, size)
	p.box(r, doubleBorder, look.Bad, slices.Concat([]string{d.Title}, figure, []string{fit(r.w-2, d.Captions...)})...)
}
