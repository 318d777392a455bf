package library

import (
	"slices"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/i18n"
	"lockstep/internal/presentation/look"
	"lockstep/internal/text/keys"
	"lockstep/tui/internal/keybar"
)

// actions implements [keys.Library]. The filter and the dialogs handle their own keys.
var actions = map[keys.Action]func(*Model) tea.Cmd{
	keys.Proceed:    (*Model).startSelected,
	keys.Up:         moveSelection(-1),
	keys.Down:       moveSelection(1),
	keys.First:      moveSelection(-1 << 20),
	keys.Last:       moveSelection(1 << 20),
	keys.PageUp:     turnPage(-1),
	keys.PageDown:   turnPage(1),
	keys.TextUp:     scrollPage(-1),
	keys.TextDown:   scrollPage(1),
	keys.LineUp:     scroll(-1),
	keys.LineDown:   scroll(1),
	keys.Filter:     func(m *Model) tea.Cmd { m.editingFilter = true; return nil },
	keys.Paths:      func(m *Model) tea.Cmd { m.ShowPaths(); return nil },
	keys.Real:       (*Model).startReal,
	keys.Parameters: (*Model).editParams,
	keys.OpenFile:   func(m *Model) tea.Cmd { m.overlay = &openDialog{path: newInput("")}; return nil },
	keys.NextPane:   func(m *Model) tea.Cmd { m.showText = !m.showText; return nil },
	keys.Reset:      func(m *Model) tea.Cmd { m.overlay = resetDialog{}; return nil },
	keys.Back:       (*Model).escape,
	keys.Leave:      (*Model).quit,
}

// screen returns the keys of what is in front.
func (m *Model) screen() *keys.Screen {
	switch {
	case m.loading != nil:
		return keys.Job
	case m.overlay != nil:
		return m.overlay.screen()
	case m.editingFilter:
		return keys.LibraryFilter
	}
	return keys.Library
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
		m.showError(i18n.ErrorText(err))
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
		m.showError(i18n.ErrorText(err))
		return nil
	}
	return func() tea.Msg { return PlayReal{plan} }
}

// handleFilterKey handles a key while the filter has the focus.
func (m *Model) handleFilterKey(msg tea.KeyPressMsg) tea.Cmd {
	switch action := keys.LibraryFilter.ActionOf(msg.String()); {
	case action == keys.Back:
		m.editingFilter, m.filter = false, newInput("")
		m.applyFilter()
	case action == keys.Proceed, msg.Code == tea.KeyBackspace && m.filter.String() == "":
		m.editingFilter = false
	case action == keys.Up:
		m.selectIndex(m.selected - 1)
	case action == keys.Down:
		m.selectIndex(m.selected + 1)
	case m.filter.Key(msg):
		m.applyFilter()
	}
	return nil
}

// handleMouse handles clicks on the list and the scroll wheel. A click selects an entry, or starts it if it is already
// selected.
func (m *Model) handleMouse(msg tea.Mouse) tea.Cmd {
	if m.tooSmall() || m.loading != nil || m.overlay != nil {
		return nil
	}
	a := m.areas()
	wheel := map[tea.MouseButton]int{tea.MouseWheelUp: -1, tea.MouseWheelDown: 1}[msg.Button]
	switch {
	case wheel != 0 && a.list.contains(msg.X, msg.Y):
		m.selectIndex(m.selected + wheel)
	case wheel != 0:
		return scroll(3 * wheel)(m)
	case msg.Button == tea.MouseLeft && a.list.contains(msg.X, msg.Y):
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

// keyHints returns the entries of the key bar.
func (m *Model) keyHints() []look.KeyHint {
	screen := m.screen()
	hints := keybar.Of(screen)
	switch form, isForm := m.overlay.(*paramForm); {
	case isForm && form.choices(form.focus) != nil:
		hints[slices.Index(screen.Bar, keys.Clear)] = keybar.ForPair(screen, keys.Previous)
	case screen == keys.LibraryFilter:
		hints = slices.Insert(hints, 0, look.KeyHint{Label: messages.T("filter.how")})
	case screen != keys.Library:
	case m.areas().list.h == 0:
		hints = withPaneHint(messages.T("key.list"))
	case m.areas().text.h == 0:
		hints = withPaneHint(messages.T("key.text"))
	}
	return hints
}

// withPaneHint returns the key bar of a window that shows either the list or the text.
func withPaneHint(label string) []look.KeyHint {
	hints := keybar.Hints(keys.Library, keys.Proceed, keys.Up, keys.Filter, keys.Paths, keys.Help, keys.Leave)
	return slices.Insert(hints, 1, keybar.Labelled(keys.Library, keys.NextPane, label))
}
