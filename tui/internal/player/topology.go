package player

import (
	"slices"

	tea "charm.land/bubbletea/v2"

	"lockstep/scenarios"
	"lockstep/tui/internal/topology"
)

func switchView(m *Model) tea.Cmd {
	m.panes.setTopologyVisible(!m.panes.topologyVisible())
	m.panes.setFocus(mainPane)
	m.panes.expanded = true
	return nil
}

// layoutWithPicture returns the rectangle of the picture, followed by those of the other visible panes.
func (m *Model) layoutWithPicture() []rect {
	g := m.geometry()
	if g.hasPanesBeside() {
		return g.layoutPanes(mainPane, 1, m.bodyHeight())
	}
	picture := rect{mainPane, 0, 1, m.w, g.pictureHeight(m.w)}
	top := 1 + picture.h + m.explanationHeight()
	if h := m.h - 2 - top; h > 0 && !m.showsReleaseBars() {
		return append([]rect{picture}, g.layoutPanes(sequenceBeneath, top, h)...)
	}
	return []rect{picture}
}

// fillsWithPanes reports whether panes take the h lines that a picture and the text beneath it leave. A tall dialog may leave too few.
func (m *Model) fillsWithPanes(h int) bool {
	switch {
	case m.panes.zoomed:
		return h >= minPanesHeight
	case m.showsSummary() && !m.panes.asksForPanes(): // a summary has one picture
		return false
	case m.geometry().isCalm():
		isOpen := m.panes.asksForPanes() || m.showsOfferedCode()
		return isOpen && h >= m.panes.all[sourcePane].minHeight
	}
	return h >= m.panes.all[znodesPane].minHeight
}

// drawPicture draws the picture for a rectangle of the layout. It may leave the rectangle's last lines unused.
func (m *Model) drawPicture(r rect) *topology.Picture {
	g := m.geometry()
	m.panes.topology.Asking = m.awaitsPrediction()
	m.panes.topology.NoTotals = m.showsSummary() // its text has those of the whole run
	m.panes.topology.AllMessages = m.currentBranch().followsMessages()
	m.panes.topology.KeepsAxis = len(m.predictions().feedback(m.w)) > 0 // an answer is about the times
	m.panes.topology.Spacing = g.spacing()
	m.panes.topology.Selected = nil
	if p, ok := m.overlay.(*picker); ok {
		m.panes.topology.Selected = p.selectedTarget()
	}
	if g.isFolded() {
		return m.drawFoldedPicture(r)
	}
	if !m.panes.zoomed {
		r.h = min(r.h, g.pictureHeight(r.w))
	}
	r.h -= g.gapBelowPicture(r.w)
	if !m.panes.zoomed && m.panes.topology.StripHeight(m.Recording(), r.h) > 0 { // fit the lifelines above a tall text, which would cut them
		r.h = min(r.h, max(m.h-frameRows-m.explanationHeight(), g.describedHeight(r.w)))
	}
	return m.panes.topology.DrawWithStrip(m.shownMoment(), r.w, r.h)
}

// followsMessages reports whether the order of single messages is the subject: the user has stepped to one, or the order was chosen.
func (b *branch) followsMessages() bool {
	isWithinStep := b.eventCount() != b.steps.at(b.stepIndex()).End
	isReordered := slices.ContainsFunc(b.rec.Moves, func(m scenarios.Move) bool { return m.Kind == scenarios.PickMove })
	return isWithinStep || isReordered || isScheduled(b.rec.Plan)
}

// targetAt returns the client, server or link at a position on the screen, or nil.
func (m *Model) targetAt(x, y int) *topology.Target {
	if !m.geometry().showsPicture() || m.showsReleaseBars() {
		return nil
	}
	r := m.layout()[0]
	return m.drawPicture(r).TargetAt(x-r.x, y-r.y)
}
