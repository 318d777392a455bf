package search

import (
	"slices"
	"strings"
)

// A title is a sequence of known phrases and other tokens.
type title []titlePart

type titlePart struct {
	Spelling string `json:"spelling"`
	Term     string `json:"term,omitempty"` // of a phrase that has synonyms
}

// spelling joins tokens, so that texts can be compared without regard to case and punctuation.
func spelling(words []string) string { return strings.Join(words, " ") }

func (x *Index) newTitle(text string) title {
	t := title{}
	for words := tokens(text); len(words) > 0; {
		term, n := x.longestPhrase(stems(words))
		n = max(n, 1)
		t = append(t, titlePart{Spelling: spelling(words[:n]), Term: term})
		words = words[n:]
	}
	return t
}

// titled returns the documents with a title that a query begins. Scores cannot ensure that they are found, because a part of
// a word can be another word, as "fail" is in "failover".
func (x *Index) titled(query string) (results []Result) {
	typed := spelling(tokens(query))
	if typed == "" {
		return nil
	}
	for i, titles := range x.Titles {
		if slices.ContainsFunc(titles, func(t title) bool { return x.begins(typed, t) }) {
			results = append(results, Result{Entry: x.Entries[i]})
		}
	}
	return results
}

// begins reports whether a spelling is the start of a title. It may end in a synonym of the title's phrase, as in "Redis 故障转移"
// for "Redis 主从切换". It may not start with one, because a letter or two would then begin too many titles.
func (x *Index) begins(typed string, t title) bool {
	completes := func(phrase string) bool { return strings.HasPrefix(phrase, typed) }
	for i, part := range t {
		if completes(part.Spelling) {
			return true
		}
		if i > 0 && slices.ContainsFunc(x.Synonyms[part.Term], completes) {
			return true
		}
		rest, ok := strings.CutPrefix(typed, part.Spelling+" ")
		if !ok {
			return false
		}
		typed = rest
	}
	return false
}

// meantPage returns the page that a query asks for, or nil. That is the only page with a title that the query begins. A single
// term asks for a topic instead, even if a title starts with it.
func (x *Index) meantPage(query string, titled []Result) []Result {
	pages := slices.DeleteFunc(slices.Clone(titled), func(r Result) bool { return !r.hasPage() })
	if len(pages) != 1 || len(x.terms(tokens(query))) < 2 {
		return nil
	}
	return pages
}

// withTitled adds the documents whose title a query begins to its matches, each after the matches of its kind. Only answers
// precede the page that the query asks for.
func (x *Index) withTitled(query string, matches []Result) []Result {
	titled := x.titled(query)
	answers := slices.DeleteFunc(slices.Clone(matches), func(r Result) bool { return r.Kind != Answer })
	var results []Result
	var kinds []Kind
	for _, r := range slices.Concat(answers, x.meantPage(query, titled), matches, titled) {
		if i := indexOf(matches, r.Entry); i >= 0 {
			r = matches[i] // which has the question that the query resembles
		}
		if indexOf(results, r.Entry) < 0 {
			results = append(results, r)
			kinds = append(kinds, r.Kind)
		}
	}
	slices.SortStableFunc(results, func(a, b Result) int { return slices.Index(kinds, a.Kind) - slices.Index(kinds, b.Kind) })
	return results
}

func indexOf(results []Result, e Entry) int {
	return slices.IndexFunc(results, func(r Result) bool { return r.Entry == e })
}
