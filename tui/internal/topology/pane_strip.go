package topology

import (
	"lockstep/internal/presentation/lifeline"
	"lockstep/internal/presentation/pane"
	"lockstep/scenarios"
)

// StripHeight returns the lines that the lifelines of rec take if they may have room lines. It is the same in every step, and 0
// if the pane shows none.
func (p *Pane) StripHeight(rec *scenarios.Recording, room int) int {
	if p.isRecordedTree(rec) || p.lifelines == nil || p.NoTimers || room < minStripHeight {
		return 0
	}
	const axisHeight = 1
	return min(room, p.lifelines.Rows()+axisHeight)
}

// Strip draws only the lifelines, in h lines of w cells.
func (p *Pane) Strip(m *pane.Moment, w, h int) []string {
	picture := newPicture(nil, m.Look, w, h)
	if rows := p.StripHeight(m.Rec, h); rows > 0 && w >= MinStripWidth {
		picture.drawStrip(p.stripAt(m), 0, rows)
	}
	return picture.Lines()
}

// DrawWithStrip is like [Pane.Draw], but adds the lifelines if they fit beneath the headline. In a low pane, they take the place of
// the legend.
func (p *Pane) DrawWithStrip(m *pane.Moment, w, h int) *Picture {
	s := p.sceneAt(m)
	picture := newPicture(s, m.Look, w, h, p.run...)
	picture.selected = p.Selected
	if w >= MinStripWidth {
		picture.lifelines = p.stripAt(m)
		picture.stripHeight = p.StripHeight(m.Rec, h)
		picture.keepsAxis = p.KeepsAxis
	}
	picture.drawScene()
	return picture
}

func (p *Pane) stripAt(m *pane.Moment) stripSource {
	return func(rows int) *lifeline.Strip {
		return p.lifelines.At(m.Cursor, lifeline.Options{Rows: rows, HideFuture: p.Asking})
	}
}
