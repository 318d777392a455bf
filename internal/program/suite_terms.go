package program

import (
	"regexp"
	"strings"
)

// Terms holds the words in which the author of a Go lock knows the calls of the protocol, and the program's threads.
type Terms struct {
	Acquire, Release string // the names of the methods
	Thread           string
}

// termWords matches a word of the protocol, with the words around it that show whether it is a noun or a verb.
//
//i18n:ignore a Go test reports in English
var termWords = regexp.MustCompile(`\b((?:[Aa]n?|An earlier|a failed|the next|each|No) )?(acquire|release|open|try has timed out|threads?)\b( the lock)?`)

// apply returns an English message with the terms in the place of the protocol's words. It does not change the quotations,
// which the message may contain.
func (t Terms) apply(message string, quotations ...string) string {
	for i, quoted := range quotations {
		if quoted == "" || !strings.Contains(message, quoted) {
			continue
		}
		parts := strings.Split(message, quoted)
		for j, part := range parts {
			parts[j] = t.apply(part, quotations[i+1:]...)
		}
		return strings.Join(parts, quoted)
	}
	return termWords.ReplaceAllStringFunc(message, t.replace)
}

// replace returns the replacement for a match of termWords.
//
//i18n:ignore a Go test reports in English
func (t Terms) replace(match string) string {
	groups := termWords.FindStringSubmatch(match)
	article, word, isVerb := groups[1], groups[2], groups[3] != ""
	method := map[string]string{"acquire": t.Acquire, "release": t.Release}[word]
	switch {
	case isVerb:
		return match
	case word == "open":
		return "The constructor" // the word only ever begins a sentence
	case strings.HasPrefix(word, "try"):
		return "the context has ended"
	case method == "":
		return strings.Replace(match, "thread", t.Thread, 1)
	case article == "an " || article == "An ":
		return article[:1] + " call of " + method
	case article != "":
		return article + "call of " + method
	}
	return method
}
