package player

import (
	tea "charm.land/bubbletea/v2"

	"lockstep/internal/i18n"
	"lockstep/internal/presentation/pane"
	"lockstep/internal/presentation/walkthrough"
)

// retranslate replaces the text that was cached in the previous language, or with the previous signs.
func (m *Model) retranslate() tea.Cmd {
	if m.language == i18n.Language() && m.signs == m.look.Signs {
		return nil
	}
	m.language = i18n.Language()
	m.signs = m.look.Signs
	m.notice = ""
	for _, b := range m.tree.branches {
		b.terms, b.explanations, b.moment = walkthrough.Terms(b.rec), explanationCache{}, pane.Moment{}
	}
	var requests inOrder
	for o := m.overlay; o != nil; o = o.behind() {
		requests = append(requests, o.retranslate(m))
	}
	return m.perform(requests)
}
