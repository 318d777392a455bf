package player

import (
	"slices"

	tea "github.com/charmbracelet/bubbletea"

	"lockstep/scenarios"
	"lockstep/tui/internal/lapse"
	"lockstep/tui/pane"
)

// A timeLapse shows how playback got to the current step. Its other fields are valid only while the clock is running.
type timeLapse struct {
	clock  lapse.Clock
	branch *branch
	span   *lapse.Span
	moment pane.Moment
}

// startTimeLapse plays the events from the given one up to the user's position, if they are worth watching. It does nothing in a
// live run, whose recording is replaced as it grows.
func (m *Model) startTimeLapse(from int) tea.Cmd {
	b := m.currentBranch()
	m.lapse = timeLapse{branch: b}
	if m.tree.showsLiveRun() || m.tooSmall() || !m.geometry().showsPicture() {
		return nil
	}
	m.lapse.span = lapse.Of(b.rec.Trace, from, b.eventCount())
	if m.lapse.span == nil || !m.isWorthWatching() {
		return nil
	}
	return m.lapse.clock.Start(m.autoplay.timeLapseDuration(m.lapse.span))
}

// isWorthWatching reports whether the span shows more than a clock. The picture of a summary returns to an earlier step, so the
// way there is played only if the bars keep its result.
func (m *Model) isWorthWatching() bool {
	if m.isSummaryOpen() {
		return m.showsReleaseBars()
	}
	r := m.layout()[0]
	pictureAt := func(progress float64) []string { return m.panes.topology.View(m.momentAt(progress), r.w, r.h) }
	const early, late = 0.1, 0.9 // the messages at either end of a wait are no motion
	return !slices.Equal(pictureAt(early), pictureAt(late))
}

// inTimeLapse reports whether the panes have yet to reach the user's position.
func (m *Model) inTimeLapse() bool {
	return m.lapse.clock.Running() && m.lapse.branch == m.currentBranch()
}

// momentAt returns the moment at a fraction of the time-lapse.
func (m *Model) momentAt(progress float64) *pane.Moment {
	cursor, from := m.lapse.span.Seek(progress)
	return m.updateMoment(&m.lapse.moment, cursor, scenarios.Stop{From: from, N: cursor.N()})
}
