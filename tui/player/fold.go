package player

import (
	"slices"

	"lockstep/tui/internal/fold"
	"lockstep/tui/internal/keybar"
	"lockstep/tui/look"
)

// This file lays out a wide, low window. The left column has the header and the focused pane. The right one has the
// explanation or a dialog, and the timeline.

func (m *Model) hasFoldedWindow() bool { return fold.Applies(m.w, m.windowHeight) }

// isFolded reports whether the layout of this file applies. The editor and the verdict arrange their own columns, and a
// zoomed pane takes both until a dialog needs one.
func (m *Model) isFolded() bool {
	if !m.hasFoldedWindow() || m.isEditing() || m.visibleVerdict() != nil {
		return false
	}
	return !m.zoomed || m.overlay != nil
}

// textWidth returns the width of the explanation, of the dialogs that replace it, and of the timeline. They all end at the
// right edge of the window.
func (m *Model) textWidth() int {
	if m.isFolded() {
		return fold.Right(m.w)
	}
	return m.w
}

func (m *Model) headerWidth() int {
	if m.isFolded() {
		return fold.Left(m.w)
	}
	return m.w
}

// foldedPane returns the rectangle between the header and the key bar in the left column.
func (m *Model) foldedPane() rect { return rect{m.focus, 0, 1, fold.Left(m.w), m.h - 2} }

func (m *Model) foldedLines() []string {
	return append(fold.Join(m.look, m.leftColumn(), m.rightColumn(), m.w, m.h-1), m.keyBar())
}

func (m *Model) leftColumn() []string {
	r := m.foldedPane()
	header := []string{m.header()}
	if m.showsAnswer() {
		return append(header, m.answerView(r.w, r.h)...)
	}
	return append(header, m.drawPane(r)...)
}

func (m *Model) rightColumn() []string {
	w, h := m.textWidth(), m.h-1
	var lines []string
	if m.overlay == nil {
		lines = m.foldedExplanation()
	} else {
		box, x, y := m.foldedOverlay()
		lines = look.OverlayAt(m.look.FitAll(nil, w, y+len(box)), box, x-fold.Seam(m.w), y, w)
	}
	bottom := m.foldedNotice()
	if bottom == nil && len(lines) < h && !m.hidesRun() {
		bottom = []string{m.timeline.View(m.moment(), w)}
	}
	return slices.Concat(m.look.FitAll(lines, w, h-len(bottom)), bottom)
}

// foldedNotice returns the lines of the notice, which take the place of the timeline.
func (m *Model) foldedNotice() []string {
	return keybar.NoticeRows(m.look, m.notice, m.textWidth(), m.h)
}

// foldedExplanationHeight returns the height of the explanation, including its border.
func (m *Model) foldedExplanationHeight() int {
	const keyBar, timeline = 1, 1
	return m.h - keyBar - max(timeline, len(m.foldedNotice()))
}

func (m *Model) foldedExplanation() []string {
	return m.drawExplanation(m.textWidth(), m.foldedExplanationHeight())
}

// foldedOverlay is like [Model.renderOverlay]. A dialog may take the whole right column, and never covers the picture.
func (m *Model) foldedOverlay() (box []string, x, y int) {
	w, h := m.textWidth(), m.h-1-len(m.foldedNotice())
	box = m.overlay.view(m, w, h)
	if _, replacesExplanation := m.overlay.(bottomOverlay); !replacesExplanation {
		x, y = look.Middle(box, w, h)
	}
	return box, fold.Seam(m.w) + x, y
}
