package keystep

import "strings"

// A WordBoundary reports whether a word can start after a character, which is in lower case.
type WordBoundary func(previous rune) bool

// AfterSpace is the [WordBoundary] of words that stand alone.
func AfterSpace(previous rune) bool { return previous == ' ' }

// AfterNonLetter is the [WordBoundary] that only an ASCII letter prevents. It also suits scripts that have no spaces.
func AfterNonLetter(previous rune) bool { return previous < 'a' || previous > 'z' }

// UsesTerm reports whether a word of text starts with term, regardless of case: "watches" uses "watch", but "release" does not
// use "lease".
func UsesTerm(text, term string, startsWord WordBoundary) bool {
	text, term = strings.ToLower(text), strings.ToLower(term)
	previous := ' '
	for i, char := range text {
		if startsWord(previous) && strings.HasPrefix(text[i:], term) {
			return true
		}
		previous = char
	}
	return false
}
