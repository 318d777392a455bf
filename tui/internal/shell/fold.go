package shell

import (
	"lockstep/tui/internal/chrome"
	"lockstep/tui/internal/topology"
)

// foldedBody renders h lines of a wide, low window: the znodes and the goal at the left, and the current step and the
// console at the right.
func (m *Model) foldedBody(h int) []string {
	// The console may be too low for a new introduction, so scroll to its start.
	if m.isIntroductionNew && len(m.output) == m.introduced {
		m.reveal = m.introduced
	}
	m.isIntroductionNew = false
	w := chrome.RightWidth(m.w)
	step := m.stepLines(w, h/2)
	right := append(step, m.console(w, h-len(step))...)
	right = m.menu.Over(m.look, right, w, m.actions())
	return chrome.JoinColumns(m.look, m.znodesAndGoal(chrome.LeftWidth(m.w), h), right, m.w, h)
}

func (m *Model) znodesAndGoal(w, h int) []string {
	goal := m.goalLines(w, h-int(topology.Compact))
	h -= len(goal)
	if m.picture == nil {
		return append(goal, topology.Draw(m.scene, m.look, w, h, nil).Lines()...)
	}
	return append(goal, m.picture.draw(m.look, m.scene, w, topology.SizeFor(h))...)
}
