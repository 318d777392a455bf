package cells

import (
	"strings"
	"unicode/utf8"

	"github.com/charmbracelet/x/ansi"
)

// Chinese typesetting keeps this punctuation with the text that it opens or closes.
const (
	openingPunctuation = "（［｛「『【《〈〔“‘"
	closingPunctuation = "）］｝」』】》〉〕”’，。、；：！？"
)

// mayBreak reports whether punctuation allows a line to end with the cluster before, and the next to start with after.
func mayBreak(before, after string) bool {
	last, _ := utf8.DecodeRuneInString(before)
	first, _ := utf8.DecodeRuneInString(after)
	return !strings.ContainsRune(openingPunctuation, last) && !strings.ContainsRune(closingPunctuation, first)
}

// BreakBefore returns the last byte offset up to limit at which text can be cut, so that the first part does not end in
// opening punctuation and the second does not start with closing punctuation. Unlike [Segments], it allows a cut inside
// a word. It returns limit if there is no such offset after the indentation.
func BreakBefore(text string, limit int) int {
	if limit == len(text) {
		return limit
	}
	best, previous := limit, ""
	for i := 0; i <= limit; {
		cluster, _ := nextCluster(text[i:])
		if cluster[0] != ansi.ESC {
			isCandidate := previous != "" && (cluster != " " || i == limit)
			if isCandidate && mayBreak(previous, strings.TrimLeft(text[i:], " ")) {
				best = i
			}
			if cluster != " " {
				previous = cluster
			}
		}
		i += len(cluster)
	}
	return best
}
