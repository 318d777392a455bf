package python

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
)

// This file finds the text that comes with code that is copied from a chat or a document.

var (
	// sentenceStart matches two words, or two Chinese characters, after any Markdown marker.
	sentenceStart = regexp.MustCompile(`^[-*>\d. ]*(\p{Han}{2}|(\pL+)[,.!:*]* +[\pL\x60]+([\s,.!:]|$))`)
	// contraction matches a first word such as "Here's", whose apostrophe would start a string.
	contraction = regexp.MustCompile(`^\p{Lu}\pL*['’]\pL+ `)
	// codeEnd matches the end of a call, or of a header or statement in another language.
	codeEnd = regexp.MustCompile(`(\S\(.*\):?|[{};])$`)

	// codeWords lists the words that can start a statement, before another word, in Python or a similar language.
	codeWords = strings.Fields(`assert async await class const def del elif else except for from func function global if
		import lambda let nonlocal not package raise return var while with yield`)
)

// isProse reports whether a statement is a line of text. Code outside a function never starts with two plain words.
func (s *statement) isProse() bool {
	if s.indent != "" || codeEnd.MatchString(s.mask) {
		return false
	}
	if contraction.MatchString(s.text) {
		return true
	}
	words := sentenceStart.FindStringSubmatch(s.text)
	if words == nil {
		return false
	}
	return !slices.Contains(codeWords, words[2])
}

var (
	fenceLine  = regexp.MustCompile("^\\s*(```|~~~)|```\\s*$")
	definition = regexp.MustCompile(`^\s*((async )?def \w+ *\(|load\(|\w+ = )`)
)

// A Block is the range of lines between two fences, counting from 1 and including both ends.
type Block struct{ First, Last int }

// FindFences returns the line of the first Markdown code fence outside strings and comments, or 0, and the fenced blocks
// that define something. There are no blocks if a fence lacks its partner, or if a definition is outside the fences.
func FindFences(text string) (first int, blocks []Block) {
	opening := 0 // line of the fence that is open, or 0
	hasDefinition := false
	hasStrayDefinition := false
	for i, line := range strings.Split(newCode(text).mask, "\n") {
		isFence := fenceLine.MatchString(line)
		switch {
		case isFence && opening == 0:
			opening = i + 1
			first = cmp.Or(first, opening)
			hasDefinition = false
		case isFence:
			if hasDefinition {
				blocks = append(blocks, Block{opening + 1, i})
			}
			opening = 0
		case definition.MatchString(line):
			hasDefinition = true
			hasStrayDefinition = hasStrayDefinition || opening == 0
		}
	}
	if opening != 0 || hasStrayDefinition {
		return first, nil
	}
	return first, blocks
}
