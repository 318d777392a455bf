package confirm

import (
	tea "charm.land/bubbletea/v2"

	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/pane"
	"lockstep/internal/text/keys"
	"lockstep/tui/internal/keybar"
)

// On the real clock, a fault cannot be placed between two particular messages. If a run has such a fault, the user chooses
// whether to move it to the nearest settled step, or to repeat the run as it is.

// handleChoiceKey handles a key other than those that close the screen.
func (m *Model) handleChoiceKey(key string) tea.Cmd {
	switch keys.Confirmation.ActionOf(key) {
	case keys.Proceed:
		m.isChoosing = false
		return m.start()
	case keys.Up:
		m.movesFault = m.notice.Settled != nil
	case keys.Down:
		m.movesFault = false
	}
	m.box.Scroll(key)
	return nil
}

// choiceText returns the warning and the alternatives.
func (m *Model) choiceText() []pane.Part {
	all := []pane.Part{{Role: look.Waiter, Text: m.look.Transliterate(m.notice.Warning())}, {}}
	add := func(text string, isSelected bool) {
		part := pane.Part{Text: "- " + m.look.Transliterate(text)}
		if isSelected {
			part = pane.Part{Role: look.Select, Text: m.look.Signs.Point + " " + m.look.Transliterate(text)}
		}
		all = append(all, part)
	}
	if m.notice.Settled != nil {
		add(messages.T("choice.settled", "step", m.notice.Step), m.movesFault)
	}
	add(messages.T("choice.unchanged"), !m.movesFault)
	return all
}

func (m *Model) choiceHints() []look.KeyHint {
	hints := []look.KeyHint{keybar.Labelled(keys.Confirmation, keys.Proceed, messages.T("choice.run"))}
	if m.notice.Settled != nil {
		hint := keybar.For(keys.Confirmation, keys.Up)
		hint.Label = messages.T("choice.select")
		hints = append(hints, hint)
	}
	return append(hints, keybar.Hints(keys.Confirmation, keys.Back, keys.Help)...)
}
