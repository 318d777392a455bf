package scenarios

import (
	"slices"
	"strings"

	"lockstep/internal/i18n"
)

// DisplayTags returns the scenario's tags in the display language.
func (s *Scenario) DisplayTags() []string {
	english := strings.Join(s.Tags, ", ")
	if text := i18n.Text(english); text != english {
		return strings.Split(text, ", ")
	}
	return s.Tags
}

// DisplayQuestions returns the questions that the scenario answers as Markdown in the display language: a heading and a
// list. It returns "" if there are none.
func (s *Scenario) DisplayQuestions() string {
	if len(s.Questions) == 0 {
		return ""
	}
	text := "**" + i18n.Display.T("lesson.questions") + "**\n\n"
	for _, question := range s.Questions {
		text += "- " + i18n.Text(question) + "\n"
	}
	return text
}

// Matches reports whether every word of the query occurs in one of the English texts or in a translation of one,
// ignoring case. An ASCII query searches only English and the display language.
func Matches(query string, texts ...string) bool {
	if HasWords(strings.Join(texts, "\n"), query) {
		return true
	}
	languages := []string{i18n.Language()}
	if strings.ContainsFunc(query, func(r rune) bool { return r > '~' }) {
		languages = i18n.Languages()
	}
	all := slices.Clone(texts)
	for _, tag := range languages {
		for _, text := range texts {
			all = append(all, i18n.MapParagraphs(text, func(p string) string { return i18n.TextIn(tag, p) }))
		}
	}
	return HasWords(strings.Join(all, "\n"), query)
}
