package player

import (
	tea "charm.land/bubbletea/v2"

	"lockstep/internal/presentation/keystep"
	"lockstep/internal/presentation/pane"
	"lockstep/trace"
	"lockstep/tui/internal/chrome"
	"lockstep/tui/internal/topology"
)

// A keyStep is the step that the panes show above the summary. It has its own cursor, because the user's position stays at the
// end of the run.
type keyStep struct {
	keystep.Step
	cursor *trace.Cursor
	moment pane.Moment
}

// shownKeyStep returns the step that the summary is about if the picture shows it, and otherwise nil.
func (m *Model) shownKeyStep() *keyStep {
	if !m.showsSummary() || !m.geometry().showsPicture() {
		return nil
	}
	b := m.currentBranch()
	if b.keyStep == nil {
		b.keyStep = &keyStep{Step: keystep.Of(b.rec), cursor: b.rec.Trace.Cursor()}
		b.keyStep.cursor.Seek(b.keyStep.Events.End)
	}
	return b.keyStep
}

// isSummaryOpen reports whether the summary is the overlay, or is behind it.
func (m *Model) isSummaryOpen() bool {
	for o := m.overlay; o != nil; o = o.behind() {
		if _, ok := o.(*summary); ok {
			return true
		}
	}
	return false
}

// showsSummary reports whether the summary is open, and no time-lapse is still on its way there.
func (m *Model) showsSummary() bool { return m.isSummaryOpen() && !m.inTimeLapse() }

// shownMoment returns the moment that the panes show.
func (m *Model) shownMoment() *pane.Moment {
	if m.inTimeLapse() {
		return m.momentAt(m.lapse.clock.Progress())
	}
	if k := m.shownKeyStep(); k != nil {
		return m.updateMoment(&k.moment, k.cursor, k.Events)
	}
	if m.currentBranch().present != nil {
		return m.presentMoment()
	}
	return m.moment()
}

// withKeyStepLabel extends the summary's title, within w cells, to say which step the picture shows.
func (m *Model) withKeyStepLabel(title string, w int) string {
	k := m.shownKeyStep()
	if k == nil || m.showsReleaseBars() {
		return title
	}
	return chrome.WithAside(m.look, title, k.Labels(), w)
}

// pickMoveFromSummary opens the menu of moves at the step that the picture shows, so that a move applies to what the user sees.
// If clicked is not nil, that target is preselected.
func (m *Model) pickMoveFromSummary(clicked *topology.Target) tea.Cmd {
	if k := m.shownKeyStep(); k != nil {
		m.currentBranch().seek(k.Events)
	}
	m.closeOverlay()
	return m.pickMove(clicked)
}
