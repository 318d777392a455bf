package player

import (
	"strings"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/course"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/prose"
	"lockstep/internal/text/keys"
	"lockstep/tui/internal/chrome"
	"lockstep/tui/internal/keybar"
)

// aboutHints returns the hint for a lesson's text, unless the earlier hints leave only the room for help and for leaving.
// The course introduces its items itself.
func (m *Model) aboutHints(earlier int) []look.KeyHint {
	const closing = 2
	if m.opts.Item != nil || !course.IsLesson(m.Recording().Plan.Scenario) || earlier+closing >= keybar.MaxHints {
		return nil
	}
	return keybar.Hints(keys.Player, keys.About)
}

// openAbout shows the lesson's text and sources for users who are new to ZooKeeper or Redis. The term introduced in
// the current step comes first, and the glossary of the whole run comes last.
func openAbout(m *Model) tea.Cmd {
	m.autoplay.pause()
	lesson, terms := chrome.LessonTextOf(m.look, m.Recording().Plan), prose.New(m.look)
	m.overlay = &pager{title: phraseOf(m.look, "title.about"), maxWidth: 88, closeKey: keys.Player.Key(keys.About), text: func(w int) []string {
		var lines []string
		addGlossary := func(title string, words []course.Term) {
			var list strings.Builder
			for _, word := range words {
				list.WriteString("- " + i18n.WithLabel("**"+word.Name+"**", word.Means) + "\n")
			}
			if list.String() != "" {
				lines = append(append(lines, m.look.Paint(look.Title, m.format(title))), terms.Draw(list.String(), w)...)
			}
		}
		b := m.currentBranch()
		if term, ok := m.narration().newTerm(); ok {
			addGlossary("about.new", []course.Term{term})
			lines = append(lines, "")
		}
		if m.Recording().Result.Verdict.EndsAtDifference() {
			lines = append(append(lines, m.summaryText().lines(w, false)...), "")
		}
		lines = append(lines, lesson.Lines(w)...)
		addGlossary("about.words", b.terms)
		return lines
	}}
	return nil
}
