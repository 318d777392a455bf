package search

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
)

// tokens splits text into lowercase words. Chinese has no spaces, so each Han character is a token of its own.
func tokens(text string) []string {
	var spaced strings.Builder
	for _, r := range strings.ToLower(text) {
		switch {
		case unicode.Is(unicode.Han, r):
			spaced.WriteString(" " + string(r) + " ")
		case unicode.IsLetter(r) || unicode.IsNumber(r):
			spaced.WriteRune(r)
		default:
			spaced.WriteByte(' ')
		}
	}
	return strings.Fields(spaced.String())
}

func isHan(token string) bool {
	return strings.ContainsFunc(token, func(r rune) bool { return unicode.Is(unicode.Han, r) })
}

// suffixes lists English endings and their replacements. The first one that matches applies.
var suffixes = [][2]string{{"ss", "ss"}, {"ies", "y"}, {"ied", "y"}, {"ing", ""}, {"ed", ""}, {"es", ""}, {"s", ""}, {"e", ""}}

// minStem is the number of characters that must precede a suffix.
const minStem = 3

// stem removes the ending of an English word, so that "expires", "expired" and "expiring" are equal.
func stem(word string) string {
	for _, s := range suffixes {
		if base, ok := strings.CutSuffix(word, s[0]); ok && len([]rune(base)) >= minStem {
			return base + s[1]
		}
	}
	return word
}

func stems(words []string) []string {
	all := make([]string, len(words))
	for i, word := range words {
		all[i] = stem(word)
	}
	return all
}

// maxPhrase is the number of tokens in the longest phrase that is recognized.
const maxPhrase = 6

// terms returns the distinct terms of a tokenized text. At each position, the longest known phrase becomes its term.
// Other words stand for themselves, and other Han characters are taken in overlapping pairs.
func (x *Index) terms(words []string) []string {
	words = stems(words)
	var terms []string
	previous := "" // the preceding token, if it is a Han character outside any phrase
	for len(words) > 0 {
		term, n := x.longestPhrase(words)
		switch {
		case n > 0:
			previous = ""
		case !isHan(words[0]):
			term, previous = words[0], ""
		case previous != "":
			term, previous = previous+words[0], words[0]
		default:
			previous = words[0]
		}
		if term != "" && !slices.Contains(terms, term) {
			terms = append(terms, term)
		}
		words = words[max(n, 1):]
	}
	return terms
}

// longestPhrase returns the term and the length of the longest phrase that stems begins with, or "", 0.
func (x *Index) longestPhrase(stems []string) (term string, n int) {
	for n := min(maxPhrase, len(stems)); n > 0; n-- {
		if term, ok := x.Phrases[strings.Join(stems[:n], " ")]; ok {
			return term, n
		}
	}
	return "", 0
}

var (
	asciiWord  = regexp.MustCompile(`[A-Za-z]+`)
	camelBreak = regexp.MustCompile(`([a-z])([A-Z])`)

	// errorAffix matches what the client libraries for Go, Java and Python add to the name of a ZooKeeper error.
	errorAffix = regexp.MustCompile(`^Err|Exception$|Error$`)
)

// splitIdentifiers rewrites each name that no document has. An error such as NoNodeError becomes NoNode, and stays whole,
// because its words do not say what it is about. Any other name, such as dataVersion, is divided into its words.
func (x *Index) splitIdentifiers(query string) string {
	return asciiWord.ReplaceAllStringFunc(query, func(name string) string {
		prefix := stem(strings.ToLower(name))
		if slices.ContainsFunc(x.Words, func(word string) bool { return strings.HasPrefix(word, prefix) }) {
			return name
		}
		if bare := errorAffix.ReplaceAllString(name, ""); bare != name {
			return bare
		}
		return camelBreak.ReplaceAllString(name, "$1 $2")
	})
}

// complete returns the first known word that begins with prefix, which the user may still be typing. It returns prefix
// itself if that is a form of a known word, or if there is no completion.
func (x *Index) complete(prefix string) string {
	if slices.ContainsFunc(x.Words, func(word string) bool { return stem(word) == stem(prefix) }) {
		return prefix
	}
	if i := slices.IndexFunc(x.Words, func(word string) bool { return strings.HasPrefix(word, prefix) }); i >= 0 {
		return x.Words[i]
	}
	return prefix
}
