package player

import (
	tea "github.com/charmbracelet/bubbletea"

	"lockstep/internal/i18n"
	"lockstep/tui/pane"
	"lockstep/tui/told"
)

// switchLanguage selects the next language and drops the text that was cached in the previous one.
func switchLanguage(m *Model) tea.Cmd {
	i18n.Use(i18n.Next())
	for _, b := range m.branches {
		b.words, b.why, b.moment = told.Words(b.rec), whySpace{}, pane.Moment{}
	}
	return nil
}

// overlaySurvivesSwitch reports whether the open overlay takes no typed text and redraws itself in a new language.
func (m *Model) overlaySurvivesSwitch() bool {
	switch o := m.overlay.(type) {
	case *ending:
		return true
	case *prediction:
		return len(m.at().quiz.Questions[o.i].Choices) > 0
	}
	return false
}
