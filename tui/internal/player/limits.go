package player

import (
	"slices"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/course/locklimits"
	"lockstep/internal/presentation/look"
	"lockstep/internal/text/keys"
)

// openLimits shows which faults break the run's lock.
func openLimits(m *Model) tea.Cmd {
	limits := locklimits.OfRun(m.Recording())
	if limits == nil {
		m.notice = m.format("notice.limits.none")
		return nil
	}
	m.autoplay.pause()
	m.overlay = &pager{title: locklimits.Title, maxWidth: 88, closeKey: keys.Player.Key(keys.Limits),
		text: func(w int) []string { return limitLines(m.look, limits, w) }}
	return nil
}

func limitLines(l *look.Look, limits *locklimits.Lock, w int) []string {
	report := limits.Report()
	lines := report.TableLines(w, l.Transliterate)
	lines[0] = l.Paint(look.Faint, lines[0])
	if report.Intro != "" {
		lines = slices.Concat(look.Wrap(l.Transliterate(report.Intro), w), []string{""}, lines)
	}
	for _, text := range report.Notes {
		lines = append(lines, "")
		lines = append(lines, look.Wrap(l.Transliterate(text), w)...)
	}
	return lines
}
