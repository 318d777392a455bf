package browser

import (
	"slices"

	tea "github.com/charmbracelet/bubbletea"

	"lockstep/internal/i18n"
	"lockstep/tui/internal/keybar"
	"lockstep/tui/look"
)

// actions maps keys to the browser's actions. The filter and the dialogs handle their own keys.
var actions = map[string]func(*Model) tea.Cmd{
	"enter": (*Model).startSelected,
	"j":     moveSelection(1), "down": moveSelection(1), "ctrl+n": moveSelection(1),
	"k": moveSelection(-1), "up": moveSelection(-1), "ctrl+p": moveSelection(-1),
	"g": moveSelection(-1 << 20), "home": moveSelection(-1 << 20),
	"G": moveSelection(1 << 20), "end": moveSelection(1 << 20),
	"pgdown": turnPage(1), "pgup": turnPage(-1),
	" ": scrollPage(1), "ctrl+d": scrollPage(1), "ctrl+f": scrollPage(1),
	"ctrl+u": scrollPage(-1), "ctrl+b": scrollPage(-1),
	"J": scroll(1), "K": scroll(-1),
	"/":   func(m *Model) tea.Cmd { m.editingFilter = true; return nil },
	"esc": (*Model).escape,
	"m":   func(m *Model) tea.Cmd { m.ShowPaths(); return nil },
	"r":   (*Model).startReal,
	"e":   (*Model).editParams,
	"o":   func(m *Model) tea.Cmd { m.overlay = &openDialog{path: newInput("")}; return nil },
	"tab": func(m *Model) tea.Cmd { m.showText = !m.showText; return nil },
	"L":   func(*Model) tea.Cmd { i18n.Use(i18n.NextLanguage()); return nil },
	"R":   func(m *Model) tea.Cmd { m.overlay = resetDialog{}; return nil },
	"?":   func(m *Model) tea.Cmd { m.help.Open(); return nil },
	"q":   (*Model).quit,
}

func (*Model) quit() tea.Cmd { return func() tea.Msg { return Quit{} } }

// escape clears the filter or, if there is none, closes the browser.
func (m *Model) escape() tea.Cmd {
	if m.filter.String() == "" {
		return m.quit()
	}
	m.filter = newInput("")
	m.applyFilter()
	return nil
}

func moveSelection(delta int) func(*Model) tea.Cmd {
	return func(m *Model) tea.Cmd { m.selectIndex(m.selected + delta); return nil }
}

func scroll(delta int) func(*Model) tea.Cmd {
	return func(m *Model) tea.Cmd { m.textTop = max(0, m.textTop+delta); return nil } // View enforces the upper limit
}

// scrollPage returns an action that scrolls the text by delta pages, with one line of overlap.
func scrollPage(delta int) func(*Model) tea.Cmd {
	return func(m *Model) tea.Cmd { return scroll(delta * max(1, m.areas().text.h-3))(m) }
}

// turnPage returns an action that moves the selection by a page of the list. It scrolls the text instead if the list is
// hidden, or to go back in a text that the user has scrolled.
func turnPage(direction int) func(*Model) tea.Cmd {
	return func(m *Model) tea.Cmd {
		list := m.areas().list
		if list.h == 0 || direction < 0 && m.textTop > 0 {
			return scrollPage(direction)(m)
		}
		rows, _ := m.listRows(list)
		from := slices.IndexFunc(rows, func(r row) bool { return r.entry == m.selected })
		if from < 0 {
			return nil
		}
		to := max(0, min(from+direction*(list.h-3), len(rows)-1))
		for rows[to].entry < 0 { // a heading always precedes an entry
			to++
		}
		m.selectIndex(rows[to].entry)
		return nil
	}
}

// startSelected starts recording a run of the selected entry, if there is one.
func (m *Model) startSelected() tea.Cmd {
	e := m.selectedEntry()
	if e == nil || e.note != nil {
		return nil
	}
	if open := m.activities[e]; open != nil {
		return func() tea.Msg { return open }
	}
	plan, err := e.plan()
	if err != nil {
		m.showError(err.Error())
		return nil
	}
	return m.start(plan)
}

// startReal starts the selected entry on real servers, if they are available.
func (m *Model) startReal() tea.Cmd {
	e := m.selectedEntry()
	if e == nil || e.note != nil || !m.opts.Real {
		return nil
	}
	if m.activities[e] != nil {
		m.showError(messages.T("activity.simulated"))
		return nil
	}
	plan, err := e.plan()
	if err != nil {
		m.showError(err.Error())
		return nil
	}
	return func() tea.Msg { return PlayReal{plan} }
}

// handleFilterKey handles a key while the filter has the focus.
func (m *Model) handleFilterKey(msg tea.KeyMsg) tea.Cmd {
	switch msg.String() {
	case "esc":
		m.editingFilter, m.filter = false, newInput("")
		m.applyFilter()
	case "enter":
		m.editingFilter = false
	case "up", "ctrl+p":
		m.selectIndex(m.selected - 1)
	case "down", "ctrl+n":
		m.selectIndex(m.selected + 1)
	case "backspace":
		if m.filter.String() == "" {
			m.editingFilter = false
			return nil
		}
		fallthrough
	default:
		if m.filter.Key(msg) {
			m.applyFilter()
		}
	}
	return nil
}

// handleMouse handles clicks on the list and the scroll wheel. A click selects an entry, or starts it if it is already
// selected.
func (m *Model) handleMouse(msg tea.MouseEvent) tea.Cmd {
	if m.tooSmall() || m.loading != nil || m.overlay != nil {
		return nil
	}
	a := m.areas()
	wheel := map[tea.MouseButton]int{tea.MouseButtonWheelUp: -1, tea.MouseButtonWheelDown: 1}[msg.Button]
	switch {
	case wheel != 0 && a.list.contains(msg.X, msg.Y):
		m.selectIndex(m.selected + wheel)
	case wheel != 0:
		return scroll(3 * wheel)(m)
	case msg.Button == tea.MouseButtonLeft && msg.Action == tea.MouseActionPress && a.list.contains(msg.X, msg.Y):
		rows, top := m.listRows(a.list)
		i := top + msg.Y - a.list.y - 1
		if msg.Y == a.list.y || msg.Y == a.list.y+a.list.h-1 || i >= len(rows) || rows[i].entry < 0 {
			return nil
		}
		m.notice = ""
		if rows[i].entry == m.selected {
			return m.startSelected()
		}
		m.selectIndex(rows[i].entry)
	}
	return nil
}

// keyBar renders as many key hints as fit, the most useful first. The hints for help and quit are always included.
func (m *Model) keyBar() string {
	type hint struct{ key, label string }
	hints := []hint{{"enter", "key.start"}, {"j/k", "key.choose"}, {"/", "key.filter"}, {"m", "key.map"}, {"e", "key.params"}, {"o", "key.open"}}
	if a := m.areas(); a.list.h == 0 {
		hints = append(hints[:1:1], append([]hint{{"tab", "key.list"}, {"space", "key.scroll"}}, hints[1:]...)...)
	} else if a.text.h == 0 {
		hints = append(hints[:1:1], append([]hint{{"tab", "key.text"}}, hints[1:]...)...)
	} else {
		hints = append(hints, hint{"space", "key.scroll"}, hint{"R", "key.reset"})
	}
	if m.opts.Real {
		hints = append(hints, hint{"r", "key.real"})
	}
	var all []look.KeyHint
	for _, h := range append(hints, hint{"?", "key.help"}, hint{"q", "key.quit"}) {
		all = append(all, look.KeyHint{Key: h.key, Label: messages.T(h.label)})
	}
	return keybar.Draw(m.look, m.w, all...)
}
