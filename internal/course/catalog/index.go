package catalog

import (
	_ "embed"
	"maps"
	"slices"
	"strings"

	"github.com/goccy/go-yaml"

	"lockstep/internal/i18n"
	"lockstep/internal/i18n/search"
	"lockstep/internal/service"
)

// The weights of the parts of a lesson in a search.
const (
	titleWeight    = 5
	questionWeight = 4
	tagWeight      = 4
	goalWeight     = 3
	chapterWeight  = 2
	textWeight     = 1
)

// ClaimsYAML holds the claims of docs/claims.md. The search lists them, and package internal/course/claims tests them.
//
//go:embed claims.yaml
var ClaimsYAML []byte

// A Lesson is the description of a lesson, with the service that its lock uses.
type Lesson struct {
	Description
	Service *service.Descriptor
}

// NewIndex returns the index of the lessons, followed by all activities, claims, glossary terms and answers.
func NewIndex(lessons []Lesson) (*search.Index, error) {
	var documents []search.Document
	add := func(kind search.Kind, name string, titles []string, passages []search.Passage) {
		documents = append(documents, search.Document{Kind: kind, Name: name, Titles: titles, Passages: passages})
	}
	for _, l := range lessons {
		// Most lessons take the name of their service for granted.
		passages := append(l.passages(), search.Passage{Text: l.Service.Messages, Weight: tagWeight, IsLabel: true})
		inCourse := courseTitles(l.Name, "watch", "compare", "fix", "write")
		documents = append(documents, search.Document{
			Kind:     search.Lesson,
			Name:     l.Name,
			Titles:   append(textTranslations(l.Title), inCourse...),
			Passages: append(passages, weighted(questionWeight, inCourse)...),
			Cues:     l.cues(),
		})
	}
	activities, err := Activities()
	if err != nil {
		return nil, err
	}
	for _, a := range activities {
		kind, name, _ := strings.Cut(a.Key, ":")
		inCourse := courseTitles(name, courseKinds[kind])
		titles := append(textTranslations(a.Title), inCourse...)
		add(search.Activity, a.Key, titles, append(a.passages(), weighted(questionWeight, inCourse)...))
	}
	var claims []struct{ Says string }
	if err := yaml.Unmarshal(ClaimsYAML, &claims); err != nil {
		return nil, err
	}
	for _, c := range claims {
		titles := textTranslations(c.Says)
		add(search.Claim, c.Says, titles, weighted(questionWeight, titles))
	}
	for _, key := range slices.Sorted(maps.Keys(search.Glossary.English())) {
		if term, ok := strings.CutSuffix(key, ".means"); ok {
			titles := messageTranslations(search.Glossary, term)
			means := weighted(textWeight, messageTranslations(search.Glossary, key))
			add(search.Term, term, titles, append(weighted(titleWeight, titles), means...))
		}
	}
	for _, key := range slices.Sorted(maps.Keys(search.Answers.English())) {
		if name, ok := strings.CutSuffix(key, ".when"); ok {
			add(search.Answer, name, messageTranslations(search.Answers, name), answeredPhrases(key))
		}
	}
	return search.New(synonyms(), documents), nil
}

// courseKinds holds the kind of course item that presents each kind of activity.
var courseKinds = map[string]string{"task": "type", "challenge": "break"}

// courseTitles returns the titles that the course gives to a lesson or an activity, in every language. The course imports this
// package, so the index reads its messages instead.
func courseTitles(name string, kinds ...string) (titles []string) {
	messages := i18n.Area("course")
	for _, kind := range kinds {
		if key := kind + "." + name + ".title"; messages.English()[key] != "" {
			titles = append(titles, messageTranslations(messages, key)...)
		}
	}
	return titles
}

// cues returns the phrases that ask for a lesson on Redis or a database, and nil for one on ZooKeeper. A symptom alone
// is taken to be about ZooKeeper.
func (l *Lesson) cues() []string {
	if l.Service.Sessions {
		return nil
	}
	return []string{l.Name, "redis", "redisson", "redlock", "setnx", "database", "compare"}
}

// answeredPhrases returns a passage for each phrase that an answer lists under the given key, in any language.
func answeredPhrases(key string) (passages []search.Passage) {
	for _, language := range i18n.Languages() {
		for phrase := range strings.SplitSeq(search.Answers.In(language).T(key), ", ") {
			passages = append(passages, search.Passage{Text: phrase, Weight: questionWeight})
		}
	}
	return passages
}

// textTranslations returns an English text in each language.
func textTranslations(english string) (texts []string) {
	for _, language := range i18n.Languages() {
		texts = append(texts, i18n.TextIn(language, english))
	}
	return texts
}

// messageTranslations returns a message in each language.
func messageTranslations(messages *i18n.Catalog, key string) (texts []string) {
	for _, language := range i18n.Languages() {
		texts = append(texts, messages.In(language).T(key))
	}
	return texts
}

// weighted returns a passage for each text.
func weighted(weight int, texts []string) (passages []search.Passage) {
	for _, text := range texts {
		passages = append(passages, search.Passage{Text: text, Weight: weight})
	}
	return passages
}

// passages returns the searchable parts of a description in every language.
func (d *Description) passages() (passages []search.Passage) {
	add := func(weight int, text string) { passages = append(passages, search.Passage{Text: text, Weight: weight}) }
	addLabel := func(weight int, text string) {
		passages = append(passages, search.Passage{Text: text, Weight: weight, IsLabel: true})
	}
	languages := i18n.Languages()
	for _, question := range d.Questions {
		for _, language := range languages {
			passages = append(passages, search.Passage{Text: i18n.TextIn(language, question), Weight: questionWeight, Question: question})
		}
	}
	addLabel(titleWeight, d.Name)
	var texts []string
	for _, language := range languages {
		translate := func(english string) string { return i18n.TextIn(language, english) }
		addLabel(titleWeight, translate(d.Title))
		add(goalWeight, translate(d.Goal))
		add(chapterWeight, translate(d.Chapter))
		for tag := range strings.SplitSeq(translate(strings.Join(d.Tags, ", ")), ", ") {
			addLabel(tagWeight, tag)
		}
		texts = append(texts, i18n.MapParagraphs(d.Text, translate))
	}
	add(textWeight, strings.Join(texts, "\n"))
	return passages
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
