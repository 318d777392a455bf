package library

import (
	"slices"
	"strings"

	"lockstep/internal/i18n"
	"lockstep/internal/i18n/search"
	"lockstep/scenarios"
)

// noteHeadings holds the key of the heading for each kind of result that has no entry in the library.
var noteHeadings = map[search.Kind]string{search.Term: "list.glossary", search.Answer: "list.answers"}

// showMatches lists the results of a search, and then the user's files that contain all words of the query. If there
// are none of either, it lists the closest entries.
func (m *Model) showMatches(query string) {
	m.showResults(scenarios.SearchIndex().Search(query))
	for i, e := range m.entries {
		if e.searchEntry().Name == "" && e.matchesWords(query) {
			m.visible = append(m.visible, i)
		}
	}
	m.showsClosest = len(m.visible) == 0
	if m.showsClosest {
		m.showResults(scenarios.SearchIndex().Closest(query))
	}
}

func (m *Model) showResults(results []search.Result) {
	for _, r := range results {
		if heading, ok := noteHeadings[r.Kind]; ok {
			title, text := r.Describe()
			about := &scenarios.Scenario{Title: title, Goal: title}
			m.entries = append(m.entries, &entry{scenario: about, chapter: i18n.Display.T(heading), body: text, note: &r.Entry})
		}
		if i := slices.IndexFunc(m.entries, func(e *entry) bool { return e.searchEntry() == r.Entry }); i >= 0 {
			m.entries[i].question, m.visible = r.Question, append(m.visible, i)
		}
	}
}

// searchEntry returns the entry under which the search knows e. It has no name if e is a user's file.
func (e *entry) searchEntry() search.Entry {
	switch {
	case e.claim != nil:
		return search.Entry{Kind: search.Claim, Name: e.claim.Says}
	case e.note != nil:
		return *e.note
	case e.lesson != "" && !slices.Contains(scenarios.Names(), e.lesson):
		return search.Entry{Kind: search.Activity, Name: e.lesson}
	}
	return search.Entry{Kind: search.Lesson, Name: e.lesson}
}

// matchesWords reports whether every word of the query occurs in the entry's English texts or in a translation of one,
// ignoring case. An ASCII query searches only English and the display language.
func (e *entry) matchesWords(query string) bool {
	s := e.scenario
	texts := append([]string{s.Name(), s.Title, s.Chapter, s.Goal, strings.Join(s.Tags, ", "), e.chapter, s.Text}, s.Questions...)
	if hasWords(strings.Join(texts, "\n"), query) {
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
	return hasWords(strings.Join(all, "\n"), query)
}

// hasWords reports whether text contains every word of the query, ignoring case.
func hasWords(text, query string) bool {
	text = strings.ToLower(text)
	return !slices.ContainsFunc(strings.Fields(strings.ToLower(query)), func(w string) bool { return !strings.Contains(text, w) })
}
