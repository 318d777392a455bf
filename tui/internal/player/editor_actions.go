package player

import (
	"slices"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/text/keys"
	"lockstep/tui/internal/help"
)

// actions lists what the editor does besides editing. An action that has a request for the player stores it in result.
func (e *editor) actions(wb workbench, result *request) help.Actions {
	do := func(action func()) func() tea.Cmd {
		return func() tea.Cmd {
			action()
			return nil
		}
	}
	requesting := func(action func(workbench) request) func() tea.Cmd {
		return do(func() { *result = action(wb) })
	}
	return help.Actions{Screen: keys.Editor, List: []help.Action{
		{Action: keys.Run, Run: requesting(e.save)},
		{Action: keys.Resume, Run: func() tea.Cmd { return nil }},
		{Action: keys.Hint, Run: do(func() { e.showHint(wb) }), Hidden: !wb.branch.needsFix},
		{Action: keys.Guide, Run: do(e.turnGuide)},
		{Action: keys.Reference, Run: requesting(workbench.showReference)},
		{Action: keys.Undo, Run: do(e.undo)},
		{Action: keys.Redo, Run: do(e.redo)},
		{Action: keys.Restart, Run: requesting(e.offerReset)},
		{Action: keys.Solution, Run: requesting(e.offerSolution), Hidden: !wb.branch.report(wb.look).HasSolution()},
		{Action: keys.Confirm, Run: requesting(workbench.confirmCounterexample), Hidden: e.guide.verdict.Run == nil},
		help.LanguageAction(wb.look),
		wb.help,
		{Action: keys.Back, Run: requesting(e.leave)},
	}}
}

// keyAfterEscape returns the key of the menu, if k is Esc and then such a key. If they are pressed in quick succession, they
// arrive together, which is how a terminal sends Alt.
func keyAfterEscape(k tea.KeyPressMsg, actions help.Actions) (second tea.KeyPressMsg, ok bool) {
	if k.Mod != tea.ModAlt {
		return k, false
	}
	k.Mod = 0
	return k, actions.Offers(k.String()) || slices.Contains([]rune{tea.KeyEnter, tea.KeyUp, tea.KeyDown}, k.Code)
}

func (e *editor) showHint(wb workbench) {
	wb.revealHint()
	e.guide.top = 0
	e.guide.seeksHint = len(wb.revealedHints()) > 0
}

func (e *editor) turnGuide() { e.guide.top = e.guide.next }

func (e *editor) undo() { e.travel(&e.history.undo, &e.history.redo) }

func (e *editor) redo() { e.travel(&e.history.redo, &e.history.undo) }

// leave closes the editor. If that would discard changes, it asks first.
func (e *editor) leave(wb workbench) request {
	if !e.isModified() {
		return e.close()
	}
	return askFirst{phraseOf(wb.look, "lock.discard"), e.close}
}
