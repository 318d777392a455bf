package shell

import (
	tea "charm.land/bubbletea/v2"

	"lockstep/internal/course/locklimits"
	"lockstep/internal/text/keys"
	"lockstep/tui/internal/help"
)

// actions lists what the screen does besides editing and running a line.
func (m *Model) actions() help.Actions {
	do := func(action func()) func() tea.Cmd {
		return func() tea.Cmd {
			action()
			return nil
		}
	}
	return help.Actions{Screen: keys.Shell, List: []help.Action{
		{Action: keys.Commands, Run: func() tea.Cmd { return m.run("help") }},
		{Action: keys.Hint, Run: m.hint, Hidden: m.task == nil},
		{Action: keys.PageUp, Run: do(func() { m.scrollBy(m.pageHeight) })},
		{Action: keys.PageDown, Run: do(func() { m.scrollBy(-m.pageHeight) })},
		{Action: keys.Limits, Run: do(m.printLimits), Hidden: locklimits.OfTask(m.task) == nil},
		{Action: keys.Interrupt, Run: do(m.interrupt), Hidden: !m.running()},
		help.LanguageAction(m.look),
		m.help.Action(),
	}}
}
