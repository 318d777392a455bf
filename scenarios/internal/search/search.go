// Package search ranks short documents by how well they match a query in English or Chinese.
//
// The website runs the same queries on the JSON form of an [Index]. A change to [Index.Search] or to the functions that
// it calls must therefore be repeated in page/js/search.js. Scores are integers, so that both give the same order.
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
	Text   string
	Weight int // how well the passage's words indicate what the document is about
}

// An Index holds the terms of a set of documents.
type Index struct {
	Phrases   map[string]string `json:"phrases"` // terms by the stems of a phrase; "" if the phrase is ignored
	Words     []string          `json:"words"`   // the words that a prefix can be completed to, most frequent first
	Rarity    map[string]int    `json:"rarity"`  // each term's inverse document frequency
	Documents [][]passage       `json:"documents"`
}

type passage struct {
	Weight int      `json:"weight"`
	Terms  []string `json:"terms"`
}

// New indexes documents. The synonyms map a term to the phrases that mean it. The phrases of the term "" are ignored.
func New(synonyms map[string][]string, documents [][]Passage) *Index {
	x := &Index{Phrases: map[string]string{}, Rarity: map[string]int{}}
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
			x.Phrases[strings.Join(stems(read(phrase)), " ")] = term
		}
	}
	frequency := map[string]float64{}
	for _, document := range documents {
		var passages []passage
		weights := map[string]int{}
		for _, p := range document {
			terms := x.terms(read(p.Text))
			passages = append(passages, passage{p.Weight, append([]string{}, terms...)})
			for _, term := range terms {
				weights[term] = max(weights[term], p.Weight)
			}
		}
		for term := range weights {
			frequency[term]++
		}
		x.Documents = append(x.Documents, passages)
	}
	for term, n := range frequency {
		x.Rarity[term] = int(10 * math.Log(1+2*float64(len(documents))/n))
	}
	x.Words = slices.SortedFunc(maps.Keys(uses), func(a, b string) int { return cmp.Or(uses[b]-uses[a], cmp.Compare(a, b)) })
	return x
}

// A Result is a document that matches a query.
type Result struct {
	Document int
	Passage  int // the passage that resembles the query most
	score    int
}

const (
	minCoverage = 3  // a document must contain one in this many of the query's terms
	minPercent  = 60 // a document must reach this percentage of the best score
)

// Search returns the documents that match a query, best first. A query of only ignored words matches nothing.
func (x *Index) Search(query string) []Result {
	words := tokens(query)
	if last := len(words) - 1; last >= 0 {
		words[last] = x.complete(words[last])
	}
	terms := x.terms(words)
	var results []Result
	for i := range x.Documents {
		if r := x.match(i, terms); r.score > 0 {
			results = append(results, r)
		}
	}
	slices.SortStableFunc(results, func(a, b Result) int { return b.score - a.score })
	for i, r := range results {
		if 100*r.score < minPercent*results[0].score {
			return results[:i]
		}
	}
	return results
}

// match scores a document. Each term counts once, by its rarity and the weightiest passage that has it. The passage that
// resembles the query most counts again, so that words which occur together beat words which are scattered. The
// sum is scaled by the fraction of the terms that the document has.
func (x *Index) match(document int, terms []string) Result {
	r := Result{Document: document, Passage: len(x.Documents[document]) - 1}
	weights := map[string]int{}
	for i, p := range x.Documents[document] {
		shared, rarity := 0, 0
		for _, term := range terms {
			if slices.Contains(p.Terms, term) {
				shared, rarity = shared+1, rarity+x.Rarity[term]
				weights[term] = max(weights[term], p.Weight)
			}
		}
		if score := 2 * p.Weight * rarity * shared / max(1, shared+len(p.Terms)); score > r.score {
			r.score, r.Passage = score, i
		}
	}
	if minCoverage*len(weights) < len(terms) {
		return Result{}
	}
	for term, weight := range weights {
		r.score += weight * x.Rarity[term]
	}
	r.score = r.score * len(weights) / max(1, len(terms))
	return r
}
