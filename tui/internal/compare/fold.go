package compare

import (
	"lockstep/internal/presentation/look"
	"lockstep/tui/internal/chrome"
	"lockstep/tui/internal/keybar"
)

// In a wide, low window, the runs share the left column, and the text that would be beneath them has the right one.

func (m *Model) isFolded() bool { return chrome.Folds(m.w, m.h) }

// bodyHeight returns the number of lines between the header and the key bar.
func (m *Model) bodyHeight() int { return m.h - 2 }

// leftWidth returns the width of the left column. It may take more than half of the window, because it has two pictures.
func (m *Model) leftWidth() int {
	const minPictureWidth = 37 // a narrower one has no arrows for five clients
	return max(chrome.LeftWidth(m.w), 2*minPictureWidth)
}

// seam returns the first cell of the right column, after a gutter.
func (m *Model) seam() int { return m.leftWidth() + 1 }

// runsWidth returns the width that the runs share.
func (m *Model) runsWidth() int {
	if m.isFolded() && !m.hidesText() {
		return m.leftWidth()
	}
	return m.w
}

// hidesText reports whether the runs have both columns. Sequence diagrams need the width, and have their own narration.
func (m *Model) hidesText() bool {
	switch {
	case m.prompt != nil:
		return false
	case m.chartHidden:
		return true
	case m.topologyVisible:
		return false
	case m.withholdsChart():
		return !m.atLastStep() // which has the results
	}
	return m.showsExplanation()
}

// runWidth returns the width of the narrowest run, if they are side by side.
func (m *Model) runWidth() int { return m.runsWidth() / len(m.sides) }

// textWidth returns the width of the narration, the questions and the chart.
func (m *Model) textWidth() int {
	if m.isFolded() {
		return m.w - m.seam()
	}
	return m.w
}

// textRoom returns the number of lines that are left for the text if the runs need h lines.
func (m *Model) textRoom(h int) int {
	if m.isFolded() {
		return m.bodyHeight()
	}
	return m.bodyHeight() - h
}

// drawFolded renders the two columns.
func (m *Model) drawFolded() []string {
	notice := keybar.NoticeRows(m.look, m.notice, m.runsWidth(), m.h)
	runs := m.drawRuns(m.bodyHeight() - len(notice))
	if m.hidesText() {
		return append(runs, notice...)
	}
	text := m.drawBottom()
	if len(text) > 0 && look.Width(text[0]) == m.w { // see drawResults
		return append(text, notice...)
	}
	return look.Beside(m.look.FitAll(append(runs, notice...), m.seam(), m.bodyHeight()), m.look.FitAll(text, m.textWidth(), m.bodyHeight()))
}

// textOrigin returns the top left cell of the text.
func (m *Model) textOrigin() (x, y int) {
	if m.isFolded() {
		return m.seam(), 1
	}
	return 0, 1 + m.textTop(len(m.drawBottom()))
}
