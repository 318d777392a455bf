package mistake

import (
	"strings"
	"unicode/utf8"
)

// DidYouMean formats a suggestion for the end of a message. It returns "" if there is none.
func DidYouMean(suggestion string) string {
	if suggestion == "" {
		return ""
	}
	return " (did you mean " + suggestion + "?)"
}

// Nearest returns the entry of words that is closest to word, or "" if none is close. More than
// half of a short word must match, and two thirds of a long one. Ties go to the first entry.
func Nearest(word string, words []string) string {
	length := utf8.RuneCountInString(word)
	if length > maxWordLen {
		return ""
	}
	best, found := min((length+1)/2, 1+max(1, length/3)), ""
	for _, w := range words {
		if d := editDistance(strings.ToLower(word), strings.ToLower(w)); d < best {
			best, found = d, w
		}
	}
	return found
}

// maxWordLen is the maximum length, in runes, of the words that editDistance compares. It bounds the cost of a
// comparison.
const maxWordLen = 40

// editDistance returns the number of insertions, deletions, substitutions and adjacent transpositions needed to turn a
// into b. It returns maxWordLen if either word is longer than that.
func editDistance(a, b string) int {
	s, t := []rune(a), []rune(b)
	if len(s) > maxWordLen || len(t) > maxWordLen {
		return maxWordLen
	}
	// Three rows of the table suffice, because a transposition looks back two rows.
	var before, last []int
	row := make([]int, len(t)+1)
	for j := range row {
		row[j] = j
	}
	for i := 1; i <= len(s); i++ {
		before, last, row = last, row, make([]int, len(t)+1)
		row[0] = i
		for j := 1; j <= len(t); j++ {
			replaced := last[j-1]
			if s[i-1] != t[j-1] {
				replaced++
			}
			row[j] = min(last[j]+1, row[j-1]+1, replaced)
			if i > 1 && j > 1 && s[i-1] == t[j-2] && s[i-2] == t[j-1] {
				row[j] = min(row[j], before[j-2]+1)
			}
		}
	}
	return row[len(t)]
}

// Either formats words as a list of alternatives, such as "a, b or c". It truncates the list after 30 words, and
// returns "nothing" for an empty list.
func Either(words []string) string {
	const maxWords = 30
	switch n := len(words); {
	case n == 0:
		return "nothing"
	case n == 1:
		return words[0]
	case n > maxWords:
		return strings.Join(words[:maxWords], ", ") + ", …"
	default:
		return strings.Join(words[:n-1], ", ") + " or " + words[n-1]
	}
}
