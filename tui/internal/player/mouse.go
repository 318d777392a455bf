package player

import (
	tea "charm.land/bubbletea/v2"

	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/pane"
)

// handleMouse handles a click or the wheel. A click focuses a pane, seeks on the timeline, opens the menu of moves on a topology
// target, or selects a list item; a second click activates the item. The wheel steps through the run over the main
// pane, and acts as the up and down keys elsewhere.
func (m *Model) handleMouse(msg tea.Mouse) tea.Cmd {
	if m.overlay != nil {
		switch msg.Button {
		case tea.MouseWheelDown:
			return m.handleOverlayKey(tea.KeyPressMsg{Code: tea.KeyDown})
		case tea.MouseWheelUp:
			return m.handleOverlayKey(tea.KeyPressMsg{Code: tea.KeyUp})
		case tea.MouseLeft:
			return m.clickOverlay(msg.X, msg.Y)
		}
		return nil
	}
	if m.tooSmall() || m.dragTimeline(msg) {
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
		case tea.MouseLeft:
			if target := m.targetAt(msg.X, msg.Y); target != nil {
				return m.pickMove(target)
			}
			m.panes.setFocus(r.pane)
		case tea.MouseWheelDown:
			return m.handleWheel(r.pane, "down", nextStep)
		case tea.MouseWheelUp:
			return m.handleWheel(r.pane, "up", prevStep)
		}
		return nil
	}
	return nil
}

// dragTimeline seeks to the pointer if the left button is down on the timeline, and reports whether it is.
func (m *Model) dragTimeline(msg tea.Mouse) bool {
	if m.overlay != nil || m.tooSmall() || msg.Button != tea.MouseLeft {
		return false
	}
	width := m.geometry().textWidth()
	start := m.w - width
	if msg.Y != m.h-2 || msg.X < start {
		return false
	}
	m.notice = ""
	m.autoplay.pause()
	m.seekTimeline(msg.X-start, width)
	return true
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
	restore, _ := m.leaveRowsToNotice()
	box, left, top := m.renderOverlay()
	restore()
	at := pointer{x: x - left, y: y - top}
	if 0 <= at.y && at.y < len(box) {
		at.isOnOverlay = 0 <= at.x && at.x < look.Width(box[0])
	}
	if !at.isOnOverlay {
		at.target = m.targetAt(x, y)
	}
	return m.perform(m.overlay.handleClick(m, at))
}
