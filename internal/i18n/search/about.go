package search

import "slices"

// Lessons returns the lessons that match a query. Nobody is still typing it, so the start of a title is no match.
func (x *Index) Lessons(query string) []Result {
	return slices.DeleteFunc(x.matches(query), func(r Result) bool { return r.Kind != Lesson })
}

// LessonsAbout returns those lessons that a search finds whose labels have every word of a topic, best first. Unlike a query, the
// topic must not be incomplete.
func LessonsAbout(x *Index, topic string) (names []string) {
	terms := x.terms(tokens(Start(topic, MaxQueryLength)))
	for _, r := range x.Lessons(topic) {
		if len(terms) > 0 && x.hasInLabels(slices.Index(x.Entries, r.Entry), terms) {
			names = append(names, r.Name)
		}
	}
	return names
}

// IsImplied reports whether a word adds nothing to a query: the search ignores it, or takes it for a word of the query.
func IsImplied(x *Index, word, query string) bool {
	known := x.terms(tokens(query))
	isNew := func(term string) bool { return !slices.Contains(known, term) }
	return !slices.ContainsFunc(x.terms(tokens(Start(word, MaxQueryLength))), isNew)
}

// hasInLabels reports whether each of the terms occurs in a label of a document.
func (x *Index) hasInLabels(document int, terms []string) bool {
	for _, term := range terms {
		has := func(p passage) bool { return p.isLabel && slices.Contains(p.Terms, term) }
		if !slices.ContainsFunc(x.Documents[document], has) {
			return false
		}
	}
	return true
}
