package library

import (
	"slices"

	"lockstep/internal/i18n"
	"lockstep/internal/i18n/search"
	"lockstep/scenarios"
)

// noteHeadings holds the key of the heading for each kind of result that has no entry in the library.
var noteHeadings = map[search.Kind]string{search.Term: "list.glossary", search.Answer: "list.answers"}

// showMatches lists the results of a search, and then the user's files that contain all words of the query. If there
// are none of either, it lists the closest entries.
func (m *Model) showMatches(query string) {
	m.showResults(scenarios.Catalog().Search(query))
	for i, e := range m.entries {
		texts := append([]string{e.chapter, e.scenario.Text}, e.scenario.Questions...)
		if e.searchEntry().Name == "" && e.scenario.Matches(query, texts...) {
			m.visible = append(m.visible, i)
		}
	}
	m.showsClosest = len(m.visible) == 0
	if m.showsClosest {
		m.showResults(scenarios.Catalog().Closest(query))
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
