package topology

import (
	"lockstep/internal/presentation/lifeline"
	"lockstep/internal/presentation/pane"
	"lockstep/scenarios"
	"lockstep/tui/internal/chrome"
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

// StripFrameHeight returns the lines that a frame adds to the lifelines. They have one on a screen with gaps.
func StripFrameHeight(spacing chrome.Spacing) int { return spacing.Gap * frameHeight }

// Strip draws only the lifelines, in h lines of w cells that include their frame.
func (p *Pane) Strip(m *pane.Moment, w, h int) []string {
	picture := newPicture(nil, m.Look, w, h)
	picture.lifelines = p.stripAt(m)
	picture.stripHeight = p.StripHeight(m.Rec, h)
	switch {
	case picture.stripHeight == 0 || w < MinStripWidth:
	case p.Spacing.Gap > 0:
		picture.drawSpacedStrip(rect{0, 0, w, h})
	default:
		picture.drawStrip(rect{0, 0, w, picture.stripHeight})
	}
	return picture.Lines()
}

// DrawWithStrip is like [Pane.Draw], but adds the lifelines if they fit beneath the headline. In a low pane, they take the place of
// the legend.
func (p *Pane) DrawWithStrip(m *pane.Moment, w, h int) *Picture {
	picture := p.newPicture(m, w, h)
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
