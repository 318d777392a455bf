package player

import (
	tea "charm.land/bubbletea/v2"

	"lockstep/internal/i18n"
	"lockstep/internal/presentation/walkthrough"
)

// Link is the message that asks the app to copy a link to the clipboard.
type Link string

// copyLink copies a link to the current step.
func copyLink(m *Model) tea.Cmd {
	b := m.currentBranch()
	text, err := b.rec.Link(b.stepIndex() + 1)
	if err != nil {
		m.notice = m.format("notice.link.failed", "why", i18n.ErrorText(err))
		return nil
	}
	text = walkthrough.Address(m.opts.Base, b.rec, text)
	return func() tea.Msg { return Link(text) }
}
