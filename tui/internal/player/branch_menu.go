package player

import (
	"strings"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/course"
	"lockstep/internal/presentation/look"
	"lockstep/internal/text/keys"
	"lockstep/tui/internal/keybar"
)

// openBranchMenu lists the branches as a tree.
func openBranchMenu(m *Model) tea.Cmd {
	m.autoplay.pause()
	m.overlay = m.branchMenu()
	return nil
}

func (m *Model) branchMenu() *menu {
	var order []int
	l := &menu{title: m.format("title.branches"), keys: keys.BranchList}
	var list func(parent, depth int)
	list = func(parent, depth int) {
		for i, b := range m.tree.branches {
			if b.parent != parent {
				continue
			}
			text := m.tree.name(m.look, i)
			if depth > 0 {
				text = strings.Repeat("  ", depth-1) + m.look.Signs.BottomLeft + m.look.Signs.Horizontal + " " + text
			}
			if i == m.tree.current {
				l.selected = len(order)
			}
			order = append(order, i)
			l.items = append(l.items, menuItem{text: text, detail: m.tree.detail(m.look, i)})
			list(i, depth+1)
		}
	}
	list(-1, 0)
	l.onChoose = func(i int) tea.Cmd {
		m.closeOverlay()
		m.tree.current = order[i]
		m.notice = m.format("notice.switched", "what", m.tree.name(m.look, m.tree.current))
		return nil
	}
	l.onSave = func() tea.Cmd {
		m.closeOverlay()
		m.tree.current = order[l.selected]
		return promptSave(m)
	}
	l.reopen = func(selected int) tea.Cmd {
		l := m.branchMenu()
		l.selected = selected
		m.overlay = l
		return nil
	}
	return l
}

// branchOffers returns the hints for listing and saving the user's branches, where a branch is idle or ends.
func (m *Model) branchOffers() []look.KeyHint {
	switch b := m.currentBranch(); {
	case m.tree.current == 0, !b.atEnd(), m.opts.Item.Hides(course.Tools):
		return nil
	case b.saved:
		return keybar.Hints(keys.Player, keys.Branches)
	}
	return keybar.Hints(keys.Player, keys.Branches, keys.Save)
}
