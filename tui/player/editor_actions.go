package player

import (
	"slices"

	tea "github.com/charmbracelet/bubbletea"

	"lockstep/internal/text/keys"
	"lockstep/tui/internal/help"
)

// actions lists what the editor does besides editing.
func (e *editor) actions(m *Model) help.Actions {
	with := func(action func(*Model) tea.Cmd) func() tea.Cmd {
		return func() tea.Cmd { return action(m) }
	}
	do := func(action func(*Model)) func() tea.Cmd {
		return func() tea.Cmd {
			action(m)
			return nil
		}
	}
	return help.Actions{Screen: keys.Editor, List: []help.Action{
		{Action: keys.Run, Run: with(e.save)},
		{Action: keys.Resume, Run: func() tea.Cmd { return nil }},
		{Action: keys.Hint, Run: do(e.showHint), Hidden: !m.currentBranch().needsFix},
		{Action: keys.Guide, Run: do(e.turnGuide)},
		{Action: keys.Reference, Run: do((*Model).showReference)},
		{Action: keys.Undo, Run: do(e.undo)},
		{Action: keys.Redo, Run: do(e.redo)},
		{Action: keys.Restart, Run: do(e.offerReset)},
		{Action: keys.Solution, Run: do(e.offerSolution), Hidden: !m.report().HasSolution()},
		{Action: keys.Confirm, Run: m.confirmCounterexample, Hidden: e.guide.verdict.Run == nil},
		help.LanguageAction(m.look),
		m.help.Action(),
		{Action: keys.Back, Run: with(e.leave)},
	}}
}

// followsEscape reports whether k is Esc and then a key of the menu. If they are pressed in quick succession, a multiplexer
// or a slow connection delivers them together, which is how a terminal sends Alt.
func followsEscape(k tea.KeyMsg, actions help.Actions) bool {
	if !k.Alt {
		return false
	}
	k.Alt = false
	return actions.Offers(k.String()) || slices.Contains([]tea.KeyType{tea.KeyEnter, tea.KeyUp, tea.KeyDown}, k.Type)
}

func (e *editor) showHint(m *Model) {
	m.revealHint()
	e.guide.top = 0
	e.guide.seeksHint = len(m.revealedHints()) > 0
}

func (e *editor) turnGuide(*Model) { e.guide.top = e.guide.next }

func (e *editor) undo(*Model) { e.travel(&e.history.undo, &e.history.redo) }

func (e *editor) redo(*Model) { e.travel(&e.history.redo, &e.history.undo) }

// leave closes the editor. If that would discard changes, it asks first.
func (e *editor) leave(m *Model) tea.Cmd {
	if !e.isModified() {
		return e.close(m)
	}
	m.overlay = &confirmDialog{text: m.phrase("lock.discard"), onConfirm: e.close, previous: e}
	return nil
}
