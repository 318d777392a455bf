package player

import (
	"slices"

	"lockstep/tui/internal/fold"
	"lockstep/tui/internal/keybar"
	"lockstep/tui/internal/topology"
	"lockstep/tui/look"
)

// This file lays out a wide, low window. The left column has the header and the focused pane. The right one has the
// explanation or a dialog, and the timeline. The lifelines go whole into one of them.

func (m *Model) hasFoldedWindow() bool { return fold.Applies(m.w, m.windowHeight) }

// isFolded reports whether the window has two columns, as in fold.go. A zoomed pane takes both until a dialog needs one.
func (g geometry) isFolded() bool {
	if !fold.Applies(g.w, g.windowHeight) || g.overlayHasColumns {
		return false
	}
	return !g.panes.zoomed || g.hasOverlay
}

// textWidth returns the width of the explanation, of the dialogs that replace it, and of the timeline. They all end at the
// right edge of the window.
func (g geometry) textWidth() int {
	if g.isFolded() {
		return fold.Right(g.w)
	}
	return g.w
}

func (g geometry) headerWidth() int {
	if g.isFolded() {
		return fold.Left(g.w)
	}
	return g.w
}

// foldedPane returns the rectangle between the header and the key bar in the left column.
func (g geometry) foldedPane() rect { return rect{g.panes.focus, 0, 1, fold.Left(g.w), g.h - 2} }

func (m *Model) foldedLines() []string {
	return append(fold.Join(m.look, m.leftColumn(), m.rightColumn(), m.w, m.h-1), m.keyBar())
}

func (m *Model) leftColumn() []string {
	r := m.geometry().foldedPane()
	header := []string{m.headerLine().view()}
	if m.showsAnswer() {
		return append(header, m.lockFiles().answerView(r.w, r.h)...)
	}
	return append(header, m.drawPane(r)...)
}

// fillsLeftColumn reports whether the picture is boxed, and so leaves the lifelines to the right column.
func (g geometry) fillsLeftColumn() bool {
	r := g.foldedPane()
	return r.h >= topology.PaneHeight(r.w, topology.Boxed)
}

func (m *Model) drawFoldedPicture(r rect) *topology.Picture {
	if m.geometry().fillsLeftColumn() {
		return m.panes.topology.Draw(m.shownMoment(), r.w, r.h)
	}
	return m.panes.topology.DrawWithStrip(m.shownMoment(), r.w, r.h)
}

// rightStripHeight returns the height of the lifelines at the top of the right column, if the text leaves them spare lines.
func (g geometry) rightStripHeight(spare int) int {
	const otherRows = 10 // the usual explanation, the timeline and the key bar
	if !g.showsPicture() || !g.fillsLeftColumn() {
		return 0
	}
	return g.panes.topology.StripHeight(g.branch.rec, min(spare, g.h-otherRows))
}

// rightStrip renders the lifelines in h lines, which may be 0.
func (m *Model) rightStrip(h int) []string {
	if h == 0 {
		return nil
	}
	m.panes.topology.Asking = m.awaitsPrediction()
	return m.panes.topology.Strip(m.shownMoment(), m.geometry().textWidth(), h)
}

func (m *Model) rightColumn() []string {
	g := m.geometry()
	w, h := g.textWidth(), m.h-1
	var lines []string
	if m.overlay == nil {
		lines = m.foldedExplanation()
	} else {
		box, x, y := m.foldedOverlay()
		strip := m.rightStrip(g.rightStripHeight(y))
		lines = look.OverlayAt(m.look.FitAll(strip, w, y+len(box)), box, x-fold.Seam(m.w), y, w)
	}
	bottom := m.foldedNotice()
	if bottom == nil && len(lines) < h && !m.hidesRun() {
		bottom = []string{m.timeline.View(m.moment(), w)}
	}
	return slices.Concat(m.look.FitAll(lines, w, h-len(bottom)), bottom)
}

// foldedNotice returns the lines of the notice, which take the place of the timeline.
func (m *Model) foldedNotice() []string {
	return keybar.NoticeRows(m.look, m.notice, m.geometry().textWidth(), m.h)
}

// foldedExplanationHeight returns the greatest height of the explanation, including its border.
func (m *Model) foldedExplanationHeight() int {
	const keyBar, timeline = 1, 1
	return m.h - keyBar - max(timeline, len(m.foldedNotice()))
}

func (m *Model) foldedExplanation() []string {
	g := m.geometry()
	w, h := g.textWidth(), m.foldedExplanationHeight()
	strip := m.rightStrip(g.rightStripHeight(h - 2 - len(m.narration().requiredText(w-4))))
	return append(strip, m.drawExplanation(w, h-len(strip))...)
}

// foldedOverlay is like [Model.renderOverlay]. A dialog may take the whole right column, and never covers the picture.
func (m *Model) foldedOverlay() (box []string, x, y int) {
	g := m.geometry()
	w, h := g.textWidth(), m.h-1-len(m.foldedNotice())
	box = m.overlayView(w, h)
	top := g.rightStripHeight(h - len(box))
	if _, replacesExplanation := m.overlay.(bottomOverlay); !replacesExplanation {
		x, y = look.Middle(box, w, h-top)
	}
	return box, fold.Seam(m.w) + x, top + y
}
