package player

import (
	"slices"

	"lockstep/internal/presentation/look"
	"lockstep/tui/internal/chrome"
	"lockstep/tui/internal/keybar"
	"lockstep/tui/internal/topology"
)

// This file lays out a wide, low window. The left column has the header and the focused pane. The right one has the
// explanation or a dialog, and the timeline. The lifelines go whole into one of them.

func (m *Model) hasFoldedWindow() bool { return chrome.Folds(m.w, m.windowHeight) }

func (m *Model) foldedLines() []string {
	g, h := m.geometry(), m.h-1
	left := m.look.FitAll(m.leftColumn(), g.leftWidth()+chrome.FoldGutter, h)
	return append(look.Beside(left, m.look.FitAll(m.rightColumn(), g.textWidth(), h)), m.keyBar())
}

func (m *Model) leftColumn() []string {
	r := m.geometry().foldedPane()
	header := []string{m.headerLine().view()}
	if m.showsAnswer() {
		return append(header, m.lockFiles().answerView(r.w, r.h)...)
	}
	return append(header, m.drawPane(r)...)
}

func (m *Model) drawFoldedPicture(r rect) *topology.Picture {
	if m.geometry().fillsLeftColumn() {
		return m.panes.topology.Draw(m.shownMoment(), r.w, r.h)
	}
	return m.panes.topology.DrawWithStrip(m.shownMoment(), r.w, r.h)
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
	if !m.showsOverlay() {
		lines = m.foldedExplanation()
	} else {
		box, x, y := m.foldedOverlay()
		strip := m.rightStrip(g.rightStripHeight(y))
		lines = look.OverlayAt(m.look.FitAll(strip, w, y+len(box)), box, x-chrome.FoldSeam(m.w), y, w)
	}
	bottom := m.foldedNotice()
	if bottom == nil && len(lines) < h && !m.hidesRun() {
		bottom = []string{m.timelineView(w)}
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
	box = m.overlay.view(m, w, h)
	top := g.rightStripHeight(h - len(box))
	if !m.hasBottomOverlay() {
		x, y = look.Middle(box, w, h-top)
	}
	return box, chrome.FoldSeam(m.w) + x, top + y
}
