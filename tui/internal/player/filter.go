package player

import (
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"lockstep/trace"
)

// promptFilter asks for the text by which to filter steps.
func promptFilter(m *Model) tea.Cmd {
	m.autoplay.pause()
	m.overlay = newPrompt(phraseOf(m.look, "title.filter"), phraseOf(m.look, "filter.about"), m.filter, func(text string) tea.Cmd {
		m.filter = strings.TrimSpace(text)
		if m.filter != "" {
			m.notice = m.format("notice.filter", "what", m.filter)
		}
		return nil
	})
	return nil
}

// followNext follows the next client, or stops following if the last client is already followed. If there are many
// clients, it asks for a name instead.
func followNext(m *Model) tea.Cmd {
	const maxCycle = 12
	processes := m.currentBranch().processes()
	if len(processes) > maxCycle {
		m.autoplay.pause()
		current := m.currentBranch().rec.Trace.Name(m.currentBranch().follow)
		m.overlay = newPrompt(phraseOf(m.look, "title.follow"), phraseOf(m.look, "follow.about"), current, m.followNamed)
		return nil
	}
	next := trace.NoNode
	if i := slices.Index(processes, m.currentBranch().follow) + 1; i < len(processes) {
		next = processes[i]
	}
	m.setFollow(next)
	return nil
}

func (m *Model) followNamed(name string) tea.Cmd {
	name = strings.TrimSpace(name)
	if name == "" {
		m.setFollow(trace.NoNode)
		return nil
	}
	n, ok := m.currentBranch().rec.Trace.NodeNamed(name)
	if !ok {
		m.notice = m.format("notice.follow.unknown", "name", name)
		return nil
	}
	m.setFollow(n)
	return nil
}

func (m *Model) setFollow(n trace.Node) {
	m.currentBranch().follow = n
	m.notice = m.format("notice.follow.none")
	if n != trace.NoNode {
		m.notice = m.format("notice.follow", "name", m.currentBranch().rec.Trace.Name(n))
	}
}

// toggleCauses shows or hides the chain of causes.
func toggleCauses(m *Model) tea.Cmd {
	m.panes.setTopologyVisible(false) // causes are drawn in the sequence diagram
	m.showCauses = !m.showCauses
	key := "notice.causes.off"
	if m.showCauses {
		key = "notice.causes.on"
	}
	m.notice = m.format(key)
	return nil
}
