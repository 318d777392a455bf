package player

import (
	tea "github.com/charmbracelet/bubbletea"

	"lockstep/internal/i18n"
	"lockstep/tui/look"
	"lockstep/tui/pane"
	"lockstep/tui/told"
)

// A phrase is a text that is formatted whenever it is drawn, so that it follows the display language.
type phrase func() string

// phraseOf is like format, but returns a phrase.
func phraseOf(l *look.Look, key string, pairs ...string) phrase {
	return func() string { return format(l, key, pairs...) }
}

// retranslate replaces the text that was cached in the previous language.
func (m *Model) retranslate() (cmd tea.Cmd) {
	if m.language == i18n.Language() {
		return nil
	}
	m.language = i18n.Language()
	m.notice = ""
	for _, b := range m.tree.branches {
		b.terms, b.explanations, b.moment = told.Terms(b.rec), explanationCache{}, pane.Moment{}
	}
	for o := m.overlay; o != nil; o = behind(o) {
		switch o := o.(type) {
		case *editor:
			o.retranslate(m.workbench())
		case *verdictScreen:
			o.retranslate(m.workbench())
		case *menu:
			cmd = o.reopen(m, o.selected)
		case *picker:
			cmd = m.reloadPicker(o)
		}
	}
	return cmd
}
