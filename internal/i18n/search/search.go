// Package search ranks short documents by how well they match a query in English or Chinese.
//
// The website runs the same queries on the JSON form of an [Index]. A change to [Index.Search], [Index.Closest] or the
// functions that they call must therefore be repeated in internal/page/js/search.js. Scores are integers, so that both give the same order.
package search

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"strings"
)

// A Passage is a part of a document, such as its title.
type Passage struct {
	Text     string
	Weight   int    // how well the passage's words indicate what the document is about
	Question string // the English text, if the passage is a question that the document answers
	IsLabel  bool   // it is a name, a title or a tag; see [LessonsAbout]
}

// A Document is an entry with its text.
type Document struct {
	Entry
	Passages []Passage
	Titles   []string // in every language; a query that begins one always finds the document
	// Cues is set for a lesson on a side topic. Unless a query has one of these phrases, the lesson follows those on the main topic.
	Cues []string
}

// An Index holds the terms of a set of documents.
type Index struct {
	Phrases   map[string]string `json:"phrases"` // terms by the stems of a phrase; "" if the phrase is ignored
	Words     []string          `json:"words"`   // the words that a prefix can be completed to, most frequent first
	Rarity    map[string]int    `json:"rarity"`  // each term's inverse document frequency
	Unknown   int               `json:"unknown"` // the rarity of a term that no document has
	Documents [][]passage       `json:"documents"`
	Entries   []Entry           `json:"entries"` // in the order of Documents
	Cues      [][][]string      `json:"cues"`    // the terms of each document's cues

	Titles   [][]title           `json:"titles"`   // of each document
	Synonyms map[string][]string `json:"synonyms"` // the phrases of each term that is not ignored; see [spelling]
}

type passage struct {
	Weight int      `json:"weight"`
	Terms  []string `json:"terms"`

	question string
	isLabel  bool
}

// New indexes documents. The synonyms map a term to the phrases that mean it. The phrases of the term "" are ignored.
func New(synonyms map[string][]string, documents []Document) *Index {
	x := &Index{Phrases: map[string]string{}, Rarity: map[string]int{}, Synonyms: map[string][]string{}}
	uses := map[string]int{}
	read := func(text string) []string {
		words := tokens(text)
		for _, word := range words {
			if !isHan(word) {
				uses[word]++
			}
		}
		return words
	}
	for _, term := range slices.Sorted(maps.Keys(synonyms)) {
		for _, phrase := range synonyms[term] {
			words := read(phrase)
			x.Phrases[strings.Join(stems(words), " ")] = term
			if term != "" {
				x.Synonyms[term] = append(x.Synonyms[term], spelling(words))
			}
		}
	}
	// Only lessons are counted, because the other documents are too short to show how common a term is.
	frequency, lessons := map[string]float64{}, 0.0
	for _, document := range documents {
		var passages []passage
		weights := map[string]int{}
		for _, p := range document.Passages {
			terms := x.terms(read(p.Text))
			passages = append(passages, passage{p.Weight, append([]string{}, terms...), p.Question, p.IsLabel})
			for _, term := range terms {
				weights[term] = max(weights[term], p.Weight)
			}
		}
		count := 0.0
		if document.Kind == Lesson {
			count = 1
		}
		lessons += count
		for term := range weights {
			frequency[term] += count
		}
		x.Documents = append(x.Documents, passages)
		x.Entries = append(x.Entries, document.Entry)
		cues := [][]string{}
		for _, cue := range document.Cues {
			cues = append(cues, x.terms(tokens(cue)))
		}
		x.Cues = append(x.Cues, cues)
		titles := []title{}
		for _, text := range document.Titles {
			titles = append(titles, x.newTitle(text))
		}
		x.Titles = append(x.Titles, titles)
	}
	rarity := func(uses float64) int { return int(10 * math.Log(1+2*lessons/max(uses, 1))) }
	for term, n := range frequency {
		x.Rarity[term] = rarity(n)
	}
	x.Unknown = rarity(0)
	x.Words = slices.SortedFunc(maps.Keys(uses), func(a, b string) int { return cmp.Or(uses[b]-uses[a], cmp.Compare(a, b)) })
	return x
}

// A Result is a document that matches a query.
type Result struct {
	Entry
	Question string // the question that resembles the query, or "" if another passage resembles it more
	score    int
	hasAll   bool // the document has every term of the query
	isAside  bool // the document has cues, and the query has none of them
	covers   bool // see [Index.covers]
}

// topic orders the results on a side topic after the others.
func (r Result) topic() int {
	if r.isAside {
		return 1
	}
	return 0
}

const (
	minCoverage = 40 // a document's terms must make up this percentage of the query's, counted by rarity
	fullWeight  = 2  // a term in a lighter passage is mentioned only in passing, and counts in part toward minCoverage
	minPercent  = 60 // a document must reach this percentage of the best score
)

// maxRelated is the number of lessons that are found for the rest of a query that has an answer.
const maxRelated = 3

// Search returns the documents that match a query, and those whose title it begins, grouped by kind.
func (x *Index) Search(query string) []Result {
	return x.withTitled(Start(query, MaxQueryLength), x.matches(query))
}

// matches returns the answers to a query, and then the other documents that match it. A query of only ignored words matches
// nothing.
func (x *Index) matches(query string) []Result {
	terms := x.queryTerms(query)
	var answers, others []Result
	var answered []string
	for i, entry := range x.Entries {
		if entry.Kind != Answer {
			others = append(others, x.match(i, terms))
		} else if matched := x.answeredTerms(i, terms); matched != nil {
			answers = append(answers, Result{Entry: entry})
			answered = append(answered, matched...)
		}
	}
	if len(answers) == 0 {
		return rank(others)
	}
	// The query is understood, so a document that has only some of its words is about something else.
	others = rank(slices.DeleteFunc(others, func(r Result) bool { return !r.hasAll }))
	if slices.ContainsFunc(others, func(r Result) bool { return r.Kind == Lesson }) {
		return append(answers, others...)
	}
	rest := slices.DeleteFunc(terms, func(term string) bool { return slices.Contains(answered, term) })
	return slices.Concat(answers, x.relatedLessons(rest), others)
}

// maxClosest is the number of documents that are offered for a query that nothing matches.
const maxClosest = 3

// Closest returns the best documents that have any part of a query, by kind and then best first. It is for a query for which
// [Index.Search] finds nothing. The results may be about something else, so the caller must say that they are no matches.
func (x *Index) Closest(query string) []Result {
	terms := x.queryTerms(query)
	var results []Result
	for i := range x.Entries {
		if r := x.score(i, terms); r.score > 0 {
			results = append(results, r)
		}
	}
	slices.SortStableFunc(results, func(a, b Result) int { return cmp.Or(a.topic()-b.topic(), b.score-a.score) })
	results = results[:min(len(results), maxClosest)]
	slices.SortStableFunc(results, func(a, b Result) int { return cmp.Compare(a.Kind, b.Kind) })
	return results
}

// MaxQueryLength is the number of characters of a query that are searched for. It bounds the cost of a search for a command's
// argument. The website has no such limit.
const MaxQueryLength = 1000

// Start returns the first characters of a text, up to a limit.
func Start(text string, limit int) string {
	for i := range text {
		if limit <= 0 {
			return text[:i]
		}
		limit--
	}
	return text
}

func (x *Index) queryTerms(query string) []string {
	words := tokens(x.splitIdentifiers(Start(query, MaxQueryLength)))
	if last := len(words) - 1; last >= 0 {
		words[last] = x.complete(words[last])
	}
	return x.terms(words)
}

// answeredTerms returns the terms of those phrases of an answer that a query has completely.
func (x *Index) answeredTerms(document int, terms []string) (answered []string) {
	isMissing := func(term string) bool { return !slices.Contains(terms, term) }
	for _, phrase := range x.Documents[document] {
		if !slices.ContainsFunc(phrase.Terms, isMissing) {
			answered = append(answered, phrase.Terms...)
		}
	}
	return answered
}

// relatedLessons returns the best lessons for the terms that no answer covers. They describe the situation in which the user
// met an error, and a lesson rarely names the error itself. A common term alone, such as "lock", describes no situation.
func (x *Index) relatedLessons(terms []string) []Result {
	rarity := 0
	for _, term := range terms {
		rarity += x.Rarity[term]
	}
	if isSpecific := 2*rarity >= x.Unknown; !isSpecific {
		return nil
	}
	var lessons []Result
	for i, entry := range x.Entries {
		if entry.Kind == Lesson {
			lessons = append(lessons, x.match(i, terms))
		}
	}
	lessons = rank(lessons)
	return lessons[:min(len(lessons), maxRelated)]
}

// rank returns the results that come close to the best, by kind and then best first. Lessons are measured only against each
// other, and come last if none is a good match. Those on a side topic follow the others, of which the best is always kept.
func rank(results []Result) []Result {
	best, bestLesson, bestMain := 0, 0, 0
	for _, r := range results {
		best = max(best, r.score)
		if r.Kind == Lesson {
			bestLesson = max(bestLesson, r.score)
		}
		if r.Kind == Lesson && !r.isAside {
			bestMain = max(bestMain, r.score)
		}
	}
	isClose := func(score, best int) bool { return score > 0 && 100*score >= minPercent*best }
	results = slices.DeleteFunc(results, func(r Result) bool {
		if r.Kind != Lesson {
			return !isClose(r.score, best)
		}
		isBestMain := !r.isAside && r.score > 0 && r.score == bestMain
		return !isBestMain && !isClose(r.score, bestLesson)
	})
	group := func(r Result) Kind {
		if r.Kind == Lesson && !isClose(bestLesson, best) {
			return Term + 1
		}
		return r.Kind
	}
	slices.SortStableFunc(results, func(a, b Result) int {
		return cmp.Or(cmp.Compare(group(a), group(b)), a.topic()-b.topic(), b.score-a.score)
	})
	return results
}

// match is like score, but returns no result for a document that has too little of the query.
func (x *Index) match(document int, terms []string) Result {
	if r := x.score(document, terms); r.covers {
		return r
	}
	return Result{}
}

// score scores a document. Each term counts once, by its rarity and the weightiest passage that has it. The passage that
// resembles the query most counts again, so that words which occur together beat words which are scattered. The
// sum is scaled by the fraction of the terms that the document has.
func (x *Index) score(document int, terms []string) Result {
	r := Result{Entry: x.Entries[document], isAside: x.isAside(document, terms)}
	weights := map[string]int{}
	for _, p := range x.Documents[document] {
		shared, rarity := 0, 0
		for _, term := range terms {
			if slices.Contains(p.Terms, term) {
				shared, rarity = shared+1, rarity+x.Rarity[term]
				weights[term] = max(weights[term], p.Weight)
			}
		}
		if score := 2 * p.Weight * rarity * shared / max(1, shared+len(p.Terms)); score > r.score {
			r.score, r.Question = score, p.question
		}
	}
	r.covers = x.covers(weights, terms)
	r.hasAll = len(weights) == len(terms)
	for term, weight := range weights {
		r.score += weight * x.Rarity[term]
	}
	r.score = r.score * len(weights) / max(1, len(terms))
	return r
}

// isAside reports whether a document is on a side topic that a query does not ask for.
func (x *Index) isAside(document int, terms []string) bool {
	isMissing := func(term string) bool { return !slices.Contains(terms, term) }
	isInQuery := func(cue []string) bool { return !slices.ContainsFunc(cue, isMissing) }
	cues := x.Cues[document]
	return len(cues) > 0 && !slices.ContainsFunc(cues, isInQuery)
}

// covers reports whether a document, which has terms with the given weights, is about enough of what a query asks. Rare
// terms say more, so common words alone do not match a query about something that the document never mentions.
func (x *Index) covers(weights map[string]int, terms []string) bool {
	covered, total := 0, 0
	for _, term := range terms {
		rarity := x.rarityInQuery(term)
		total += fullWeight * rarity
		covered += min(weights[term], fullWeight) * rarity
	}
	return 100*covered >= minCoverage*total
}

func (x *Index) rarityInQuery(term string) int {
	rarity, ok := x.Rarity[term]
	if !ok {
		rarity = x.Unknown
	}
	if isHan(term) { // the pairs of Han characters overlap, so many of them are not words
		return rarity / 2
	}
	return rarity
}
