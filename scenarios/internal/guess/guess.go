// Package guess lists the words that newcomers and users of other tools write in a scenario, with what they should write
// instead. It serves error messages only: a guess is never accepted in place of the right word.
package guess

import (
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
	Example string // replaces the guess and its value; it calls the client c1
	MovesTo Place  // where the Example belongs, or Other if it belongs where the guess is
}

// For returns the first hint for a word at a place. It skips a hint whose Word is not usable.
func For(at Place, word string, isUsable func(word string) bool) (Hint, bool) {
	word = normalize(word)
	for _, e := range table[at] {
		if slices.Contains(strings.Fields(e.guesses), word) && (e.Word == "" || isUsable(e.Word)) {
			return e.Hint, true
		}
	}
	return Hint{}, false
}

// Word returns the word that replaces a guess at a place, or "".
func Word(at Place, word string) string {
	hint, _ := For(at, word, func(string) bool { return true })
	return hint.Word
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
