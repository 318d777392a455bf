package player

import (
	tea "github.com/charmbracelet/bubbletea"

	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/pane"
)

// handleMouse handles mouse input. A click focuses a pane, seeks on the timeline, opens the menu of moves on a topology
// target, or selects a list item; a second click activates the item. The wheel steps through the run over the main
// pane, and acts as the up and down keys elsewhere.
func (m *Model) handleMouse(msg tea.MouseMsg) tea.Cmd {
	if m.overlay != nil {
		switch {
		case msg.Action != tea.MouseActionPress:
		case msg.Button == tea.MouseButtonWheelDown:
			return m.handleOverlayKey(tea.KeyMsg{Type: tea.KeyDown})
		case msg.Button == tea.MouseButtonWheelUp:
			return m.handleOverlayKey(tea.KeyMsg{Type: tea.KeyUp})
		case msg.Button == tea.MouseButtonLeft:
			return m.clickOverlay(msg.X, msg.Y)
		}
		return nil
	}
	if m.tooSmall() || msg.Action != tea.MouseActionPress && msg.Action != tea.MouseActionMotion {
		return nil
	}
	timelineStart := m.w - m.geometry().textWidth()
	if msg.Y == m.h-2 && msg.X >= timelineStart && msg.Button == tea.MouseButtonLeft { // a click or drag on the timeline
		m.notice = ""
		m.autoplay.pause()
		m.seekTimeline(msg.X-timelineStart, m.geometry().textWidth())
		return nil
	}
	if msg.Action != tea.MouseActionPress {
		return nil
	}
	for _, r := range m.layout() {
		if msg.X < r.x || msg.X >= r.x+r.w || msg.Y < r.y || msg.Y >= r.y+r.h {
			continue
		}
		m.notice = ""
		if r.pane == sequenceBeneath {
			r.pane = mainPane
		}
		switch msg.Button {
		case tea.MouseButtonLeft:
			if target := m.targetAt(msg.X, msg.Y); target != nil {
				return m.pickMove(target)
			}
			m.panes.setFocus(r.pane)
		case tea.MouseButtonWheelDown:
			return m.handleWheel(r.pane, "down", nextStep)
		case tea.MouseButtonWheelUp:
			return m.handleWheel(r.pane, "up", prevStep)
		}
		return nil
	}
	return nil
}

func (m *Model) handleWheel(p int, key string, step func(*Model) tea.Cmd) tea.Cmd {
	if p == mainPane {
		return step(m)
	}
	if k, ok := m.panes.all[p].pane.(pane.Keyed); ok {
		k.Key(m.moment(), key)
	}
	return nil
}

// clickOverlay handles a click while an overlay is open.
func (m *Model) clickOverlay(x, y int) tea.Cmd {
	if m.tooSmall() {
		return nil
	}
	box, left, top := m.renderOverlay()
	at := pointer{x: x - left, y: y - top}
	if 0 <= at.y && at.y < len(box) {
		at.isOnOverlay = 0 <= at.x && at.x < look.Width(box[0])
	}
	if !at.isOnOverlay {
		at.target = m.targetAt(x, y)
	}
	return m.perform(m.overlay.handleClick(m, at))
}
