package search

import (
	"encoding/json"

	"lockstep/internal/i18n"
)

// A Kind is a kind of document. Results are grouped in the order of the kinds.
type Kind int

const (
	Lesson Kind = iota
	Activity
	Claim
	Term
	Answer // a few sentences about an error or a symptom
)

// An Entry identifies a document.
type Entry struct {
	Kind Kind
	Name string // a lesson's name, an activity's key, a claim in English or the key of a glossary term or an answer
}

func (e Entry) hasPage() bool { return e.Kind == Lesson || e.Kind == Activity }

// Glossary holds the terms, each with a definition under the key TERM.means.
var Glossary = i18n.Area("glossary")

// Answers holds the titles of the answers. Each has its text under KEY.means, and the phrases that it answers under KEY.when.
var Answers = i18n.Area("answers")

// Describe returns the title and the text of a claim, a term or an answer, in the display language. Other entries have
// their own pages.
func (e Entry) Describe() (title, text string) {
	switch e.Kind {
	case Claim:
		return i18n.Text(e.Name), i18n.Display.T("list.claim")
	case Term:
		return Glossary.T(e.Name), Glossary.T(e.Name + ".means")
	case Answer:
		return Answers.T(e.Name), Answers.T(e.Name + ".means")
	}
	return "", ""
}

// MarshalJSON includes the description, which the website cannot look up.
func (e Entry) MarshalJSON() ([]byte, error) {
	title, text := e.Describe()
	return json.Marshal(map[string]any{"kind": e.Kind, "name": e.Name, "title": title, "text": text})
}
