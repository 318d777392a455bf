package course

import (
	"strings"

	"lockstep/internal/i18n"
	"lockstep/scenarios"
)

// IsLesson reports whether s is a built-in lesson, in the course or outside it. A user's copy of one is not.
func IsLesson(s *scenarios.Scenario) bool { return s.Lesson() != "" }

// A Term is a glossary term that a run uses, with its definition.
type Term struct {
	Name, Means string
	First       int // number of the event that introduces the term
}

// NewTerm returns the first of the terms that the events [from, to) introduce.
func NewTerm(terms []Term, from, to int) (Term, bool) {
	for _, t := range terms {
		if from <= t.First && t.First < to {
			return t, true
		}
	}
	return Term{}, false
}

// ExpandTitles translates a lesson's text for display, and replaces each lesson name in backquotes with that lesson's
// title.
func ExpandTitles(text string) string { return titleReplacer().Replace(i18n.Markdown(text)) }

var titleReplacer = i18n.Cached(func() *strings.Replacer {
	var pairs []string
	for _, name := range scenarios.Names() {
		if s, err := scenarios.Lesson(name); err == nil {
			pairs = append(pairs, "`"+name+"`", i18n.Quote(i18n.Text(s.Title)))
		}
	}
	return strings.NewReplacer(pairs...)
})
