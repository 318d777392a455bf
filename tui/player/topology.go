package player

import (
	"slices"

	tea "github.com/charmbracelet/bubbletea"

	"lockstep/internal/course"
	"lockstep/tui/internal/topology"
)

// topologySidebarWidth is the minimum width at which other panes open automatically next to the topology.
const topologySidebarWidth = 130

// topologyVisible reports whether the main pane is the topology rather than the sequence diagram.
func (m *Model) topologyVisible() bool { return m.panes[mainPane].pane == &m.topology }

func (m *Model) setTopologyVisible(show bool) {
	m.panes[mainPane].pane = m.sequence
	if show {
		m.panes[mainPane].pane = &m.topology
	}
}

func switchView(m *Model) tea.Cmd {
	m.setTopologyVisible(!m.topologyVisible())
	m.setFocus(mainPane)
	return nil
}

// mainFillsWidth reports whether the main pane takes the full width of the screen.
func (m *Model) mainFillsWidth() bool {
	if m.opts.Item.Hides(course.Panes) && !slices.ContainsFunc(m.panes[queuePane:], func(p *paneState) bool { return p.opened }) {
		return true
	}
	return m.topologyVisible() && m.w < topologySidebarWidth && m.focus == mainPane && !m.isOpen(sourcePane)
}

// topologyHeights returns the least and the greatest useful height of the topology, including its border.
func (m *Model) topologyHeights() (least, most int) {
	if len(m.Recording().Trace.Nodes)-len(m.processes()) > 1 { // the servers need a row of their own
		return 12, 24
	}
	return 11, 19
}

// sharesWithSequence reports whether the sequence diagram fits below the topology and the explanation. The source pane
// has a better use for those lines.
func (m *Model) sharesWithSequence() bool {
	const minSequenceHeight = 9
	_, most := m.topologyHeights()
	return m.topologyVisible() && !m.isOpen(sourcePane) && m.h-3-most-m.steadyHeight() >= minSequenceHeight
}

// sequenceBox renders the sequence diagram in the h lines that the topology and the explanation leave, if any.
func (m *Model) sequenceBox(h int) []string {
	if h <= 0 {
		return nil
	}
	return m.look.Box(m.sequence.Name(), m.sequence.View(m.moment(), m.w-2, max(0, h-2)), m.w, h, false)
}

// targetAt returns the client, server or link at a position on the screen, or nil.
func (m *Model) targetAt(x, y int) *topology.Target {
	r := m.layout()[0]
	if r.pane != mainPane || !m.topologyVisible() {
		return nil
	}
	return m.topology.Draw(m.moment(), max(0, r.w-2), max(0, r.h-2)).TargetAt(x-r.x-1, y-r.y-1)
}
