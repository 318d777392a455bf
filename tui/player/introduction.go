package player

import (
	tea "github.com/charmbracelet/bubbletea"

	"lockstep/internal/i18n"
	"lockstep/tui/look"
	"lockstep/tui/told"
)

// introduction is an overlay that defines the basic terms above the explanation of the first step. The next key or
// click closes it and also has its usual effect.
type introduction struct{}

// Introduce shows the definitions that a new user needs before the first step. It reports false if the run has none,
// or if a question is open.
func (m *Model) Introduce() bool {
	if m.overlay != nil || told.Introduction(m.Recording()) == nil {
		return false
	}
	m.overlay = introduction{}
	return true
}

func (introduction) isBottomOverlay() {}

func (introduction) keyHints(m *Model) string { return m.format("keys.introduction") }

func (introduction) handleKey(m *Model, k tea.KeyMsg) tea.Cmd {
	m.closeOverlay()
	return m.handleKey(k)
}

func (introduction) view(m *Model, w, h int) []string {
	var lines []string
	for _, term := range told.Introduction(m.Recording()) {
		lines = append(lines, look.Wrap(m.look.Transliterate(i18n.WithLabel(m.look.Paint(look.Title, term.Name), term.Means)), w-4)...)
	}
	why := m.explanationLines(w - 4)
	why = m.fullWidthBox(m.explanation.Name(), why[:min(len(why), max(0, h/2-2))])
	lines = m.look.FitAll(lines, w-4, max(0, min(len(lines), h-2-len(why))))
	return append(m.fullWidthBox(m.format("title.introduction"), lines), why...)
}
