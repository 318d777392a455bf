package player

import (
	"slices"

	tea "github.com/charmbracelet/bubbletea"

	"lockstep/internal/i18n"
	"lockstep/scenarios"
	"lockstep/tui/look"
	"lockstep/tui/prose"
	"lockstep/tui/told"
)

// aboutLesson opens the text of the lesson, for whoever knows Go and not yet ZooKeeper or Redis: first what the terms mean
// that have just become important, and at the end those of the whole run.
func aboutLesson(m *Model) tea.Cmd {
	m.pause()
	lesson, terms := prose.New(m.look), prose.New(m.look)
	m.overlay = &page{title: m.say("title.about"), widest: 88, close: "i", text: func(m *Model, w int) []string {
		var lines []string
		explain := func(title string, words []told.Word) {
			list := ""
			for _, word := range words {
				list += "- " + i18n.Labelled("**"+word.Name+"**", word.Means) + "\n"
			}
			if list != "" {
				lines = append(append(lines, m.look.Paint(look.Title, m.say(title))), terms.Draw(list, w)...)
			}
		}
		b := m.at()
		if explain("about.new", b.newWords()); len(lines) > 0 {
			lines = append(lines, "")
		}
		lines = append(append(lines, m.look.Paint(look.Title, i18n.Text(b.rec.Plan.Scenario.Title))), look.Wrap(i18n.Text(b.rec.Plan.Scenario.Goal), w)...)
		lines = append(lines, "")
		if text := b.rec.Plan.Text; text != "" {
			lines = append(append(lines, lesson.Draw(scenarios.Titled(text), w)...), "")
		}
		if sources := b.rec.Plan.Scenario.Sources; len(sources) > 0 {
			lines = append(lines, m.look.Paint(look.Title, m.say("about.sources")))
			for _, source := range sources {
				lines = append(lines, look.Wrap(source, w)...)
			}
			lines = append(lines, "")
		}
		explain("about.words", b.words)
		return lines
	}}
	return nil
}

// newWords are the terms that matter for the first time in the newest step.
func (b *branch) newWords() []told.Word {
	return slices.DeleteFunc(slices.Clone(b.words), func(w told.Word) bool { return w.First < b.step.From || w.First >= b.n() })
}

// sayNewWords names them, as far as there is room, and the key that explains them; "" if there are none.
func (m *Model) sayNewWords(room int) string {
	said, names := "", ""
	for _, w := range m.at().newWords() {
		names = i18n.Items(names, w.Name)
		more := m.say("word.new", "words", names)
		if look.Width(more) > room {
			break
		}
		said = more
	}
	return said
}
