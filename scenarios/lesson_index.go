package scenarios

import (
	"encoding/json"
	"slices"
	"strings"
	"sync"

	"lockstep/internal/i18n"
	"lockstep/scenarios/internal/search"
)

// A Match is a lesson that [Search] has found.
type Match struct {
	Lesson   string
	Question string // the lesson's question that resembles the query, or "" if something else resembles it more
}

// Search returns the lessons that match a query in any language, best first. It knows word forms and synonyms, and
// takes the last word to be possibly incomplete.
func Search(query string) []Match {
	index := lessonIndex()
	var matches []Match
	for _, r := range index.Search(query) {
		match := Match{Lesson: lessonOrder[r.Document]}
		if questions := index.questions[r.Document]; r.Passage < len(questions) {
			match.Question = questions[r.Passage]
		}
		matches = append(matches, match)
	}
	return matches
}

// SearchIndex returns the data behind [Search] as JSON, with the lessons in the order of [Names]. It is intended for
// Lockstep's own website, and its format may change.
func SearchIndex() ([]byte, error) { return json.Marshal(lessonIndex().Index) }

// The weights of the parts of a lesson in a search.
const (
	titleWeight    = 5
	questionWeight = 4
	tagWeight      = 4
	goalWeight     = 3
	chapterWeight  = 2
	textWeight     = 1
)

type questionIndex struct {
	*search.Index
	questions [][]string // for each lesson, the English questions that its first passages were made from
}

var (
	lessonIndexOnce sync.Once
	lessonIndexData questionIndex
)

// lessonIndex returns the index of all lessons, which it builds on first use.
func lessonIndex() *questionIndex {
	lessonIndexOnce.Do(func() {
		var documents [][]search.Passage
		for _, name := range lessonOrder {
			s, err := Lesson(name)
			if err != nil {
				panic(err) // the lessons are embedded, and tests parse all of them
			}
			passages, questions := s.passages()
			documents, lessonIndexData.questions = append(documents, passages), append(lessonIndexData.questions, questions)
		}
		lessonIndexData.Index = search.New(synonyms(), documents)
	})
	return &lessonIndexData
}

// passages returns the searchable parts of a lesson in every language. Those of its questions come first, and questions
// holds the English text of each.
func (s *Scenario) passages() (passages []search.Passage, questions []string) {
	add := func(weight int, text string) { passages = append(passages, search.Passage{Text: text, Weight: weight}) }
	languages := i18n.Languages()
	for _, question := range s.Questions {
		for _, language := range languages {
			add(questionWeight, i18n.TextIn(language, question))
			questions = append(questions, question)
		}
	}
	add(titleWeight, s.Name())
	if p, err := s.Bind(nil); err == nil { // most lessons take the name of their service for granted
		add(tagWeight, p.service().Messages)
	}
	var texts []string
	for _, language := range languages {
		translate := func(english string) string { return i18n.TextIn(language, english) }
		add(titleWeight, translate(s.Title))
		add(goalWeight, translate(s.Goal))
		add(chapterWeight, translate(s.Chapter))
		for tag := range strings.SplitSeq(translate(strings.Join(s.Tags, ", ")), ", ") {
			add(tagWeight, tag)
		}
		texts = append(texts, i18n.MapParagraphs(s.Text, translate))
	}
	add(textWeight, strings.Join(texts, "\n"))
	return passages, questions
}

// synonyms returns the phrases of all languages for each search term.
func synonyms() map[string][]string {
	all := map[string][]string{}
	for _, language := range i18n.Languages() {
		for term, phrases := range i18n.Area("synonyms").In(language) {
			if term == "ignored" {
				term = ""
			}
			all[term] = slices.AppendSeq(all[term], strings.SplitSeq(phrases, ", "))
		}
	}
	return all
}
