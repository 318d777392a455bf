package player

import (
	tea "github.com/charmbracelet/bubbletea"

	"lockstep/internal/course/locklimits"
	"lockstep/internal/text/keys"
	"lockstep/tui/look"
)

// openLimits shows which faults break the run's lock.
func openLimits(m *Model) tea.Cmd {
	l := locklimits.OfRun(m.Recording())
	if l == nil {
		m.notice = m.format("notice.limits.none")
		return nil
	}
	m.pause()
	m.overlay = &pager{title: locklimits.Title, maxWidth: 88, closeKey: keys.Player.Key(keys.Limits), text: func(m *Model, w int) []string { return m.limitLines(l, w) }}
	return nil
}

func (m *Model) limitLines(l *locklimits.Lock, w int) (lines []string) {
	for i, text := range l.Paragraphs() {
		if i > 0 {
			lines = append(lines, "")
		}
		lines = append(lines, look.Wrap(m.look.Transliterate(text), w)...)
	}
	return lines
}
