package player

import (
	tea "github.com/charmbracelet/bubbletea"

	"lockstep/internal/i18n"
	"lockstep/internal/presentation/pane"
	"lockstep/internal/presentation/walkthrough"
)

// retranslate replaces the text that was cached in the previous language.
func (m *Model) retranslate() tea.Cmd {
	if m.language == i18n.Language() {
		return nil
	}
	m.language = i18n.Language()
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
