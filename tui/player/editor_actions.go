package player

import (
	"slices"

	tea "github.com/charmbracelet/bubbletea"

	"lockstep/tui/internal/confirm"
	"lockstep/tui/internal/help"
)

// actions lists what the editor does besides editing. No key is a letter that edits the text together with Alt; see
// [followsEscape].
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
	return help.Actions{
		{Key: "s", Shortcut: "ctrl+s", Label: m.format("action.run"), Run: with(e.save)},
		{Key: "e", Label: m.format("action.resume"), Run: func() tea.Cmd { return nil }},
		{Key: "h", Shortcut: "ctrl+g", Label: m.format("action.hint"), Run: do(e.showHint), Hidden: !m.report().NeedsFix()},
		{Key: "m", Shortcut: "ctrl+o", Label: m.format("action.guide"), Run: do(e.turnGuide)},
		{Key: referenceKey, Shortcut: "ctrl+f", Label: m.format("action.reference"), Run: do((*Model).showReference)},
		{Key: "U", Shortcut: "ctrl+z", Label: m.format("action.undo"), Run: do(e.undo)},
		{Key: "Y", Shortcut: "ctrl+y", Label: m.format("action.redo"), Run: do(e.redo)},
		{Key: "R", Shortcut: "ctrl+r", Label: m.format("action.reset"), Run: do(e.offerReset)},
		{Key: "S", Shortcut: "ctrl+l", Label: m.format("action.solution"), Run: do(e.offerSolution), Hidden: !m.report().HasSolution()},
		{Key: confirm.Key, Shortcut: confirm.EditorKey, Label: m.format("action.confirm"), Run: m.confirmCounterexample,
			Hidden: e.guide.verdict.Run == nil},
		help.LanguageAction(m.look),
		m.help.Action(),
		{Key: "esc", Shortcut: "ctrl+c", Label: m.format("action.leave"), Run: with(e.leave)},
	}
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
	m.overlay = &confirmDialog{m.phrase("lock.discard"), e.close, e}
	return nil
}
