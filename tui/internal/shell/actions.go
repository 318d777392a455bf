package shell

import (
	tea "github.com/charmbracelet/bubbletea"

	"lockstep/internal/limits"
	"lockstep/tui/internal/help"
)

// menuKey opens the menu of actions if the prompt is empty. No command starts with it.
const menuKey = "?"

// actions lists what the screen does besides editing and running a line.
func (m *Model) actions() help.Actions {
	do := func(action func()) func() tea.Cmd {
		return func() tea.Cmd {
			action()
			return nil
		}
	}
	return help.Actions{
		{Key: "c", Label: messages.T("action.commands"), Run: func() tea.Cmd { return m.run("help") }},
		{Key: "h", Shortcut: "ctrl+g", Label: messages.T("action.hint"), Run: m.hint, Hidden: m.task == nil},
		{Key: "u", Shortcut: "pgup", Label: messages.T("action.earlier"), Run: do(func() { m.scrollBy(m.pageHeight) })},
		{Key: "d", Shortcut: "pgdown", Label: messages.T("action.later"), Run: do(func() { m.scrollBy(-m.pageHeight) })},
		{Key: "!", Shortcut: "ctrl+o", Label: messages.T("action.limits"), Run: do(m.printLimits), Hidden: limits.OfTask(m.task) == nil},
		{Key: "x", Shortcut: "ctrl+c", Label: messages.T("action.cancel"), Run: do(m.interrupt), Hidden: !m.running()},
		help.LanguageAction(m.look),
		m.help.Action(),
	}
}
