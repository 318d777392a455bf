// Package guess lists the words that newcomers and users of other tools write in a scenario, with what they should write
// instead. It serves error messages only: a guess is never accepted in place of the right word.
package guess

import (
	"regexp"
	"slices"
	"strings"
)

// A Place is a part of a scenario that has its own vocabulary.
type Place uint8

// The places.
const (
	Other       Place = iota // a place without guesses
	Top                      // a top-level key
	World                    // a key of "world"
	Param                    // a key of a parameter
	Job                      // a key of a job in short form
	Task                     // the action of a task
	Acquire                  // a key of an "acquire" or "release" task
	Hold                     // a key of a "hold" task
	Step                     // a key of a step
	Fault                    // a key of a fault's mapping
	Question                 // a key of a "predict" step
	Lock                     // the name of a built-in lock
	Node                     // a word in place of a client's or server's name
	RunState                 // a condition of one word
	ClientState              // the second word of a condition
	Result                   // a name in an expectation
	ClientField              // a client's field in an expectation
)

// A Hint says what to write instead of a guess. It has either a Word or an Example.
type Hint struct {
	Word    string // replaces the guess, which can keep its value
	Example string // replaces the guess and its value; it calls the client c1, and has slots such as <duration 6s>
	MovesTo Place  // where the Example belongs, or Other if it belongs where the guess is
	Setting string // a key of "world" that must apply to the lock for the Example to work, or ""
}

// A Form is the kind of value that a slot of an example takes.
type Form string

// The forms.
const (
	Duration Form = "duration"
	Count    Form = "count"
	Clients  Form = "clients" // a count, a list or a mapping
	Target   Form = "target"  // a client or a server
	LockName Form = "lock"
	List     Form = "list"
	Mapping  Form = "mapping"
	Text     Form = "text"
)

var slot = regexp.MustCompile(`<(\w+) ([^>]+)>`)

// Fill returns the example with each slot replaced by the result of value.
func (h Hint) Fill(value func(form Form, sample string) string) string {
	return slot.ReplaceAllStringFunc(h.Example, func(text string) string {
		match := slot.FindStringSubmatch(text)
		return value(Form(match[1]), match[2])
	})
}

// For returns the hints for a word at a place, the likeliest first.
func For(at Place, word string) (hints []Hint) {
	word = normalize(word)
	for _, e := range table[at] {
		if slices.Contains(strings.Fields(e.guesses), word) {
			hints = append(hints, e.Hint)
		}
	}
	return hints
}

// Word returns the likeliest word that replaces a guess at a place, or "".
func Word(at Place, word string) string {
	for _, hint := range For(at, word) {
		if hint.Word != "" {
			return hint.Word
		}
	}
	return ""
}

var separators = strings.NewReplacer("_", "", "-", "", " ", "")

// normalize gives "sessionTimeout", "session_timeout" and "Session timeout" the same spelling.
func normalize(word string) string { return strings.ToLower(separators.Replace(word)) }

// Each calls visit with every guess in the table and its hint.
func Each(visit func(at Place, guess string, hint Hint)) {
	for at, entries := range table {
		for _, e := range entries {
			for guess := range strings.FieldsSeq(e.guesses) {
				visit(Place(at), guess, e.Hint)
			}
		}
	}
}
