package python

import (
	"regexp"
	"strings"
	"unicode/utf8"
)

// A Bracket is an opening bracket in a file.
type Bracket struct {
	Line, Column int    // 1-based; the column counts characters
	Open, Close  string // the bracket, and the one that would close it
}

const openers, closers = "([{", ")]}"

// keywordLine matches a keyword at the start of a line that cannot continue an expression.
var keywordLine = regexp.MustCompile(`^\n[ \t]*(def|return|while|elif|pass|break|continue)\b`)

// FindUnclosed returns the innermost bracket before a position that nothing closes, and reports whether there is one.
// The parser ignores line breaks inside brackets, so its error for such a bracket is often on a later line.
func FindUnclosed(text string, line, column int) (found Bracket, ok bool) {
	limit, last := offsetOf(text, line, column), -1
	for _, at := range newCode(text).unclosed() {
		if at < limit {
			last = max(last, at)
		}
	}
	if last < 0 {
		return Bracket{}, false
	}
	before := text[:last]
	kind := strings.IndexByte(openers, text[last])
	return Bracket{
		Line:   1 + strings.Count(before, "\n"),
		Column: 1 + utf8.RuneCountInString(before[strings.LastIndexByte(before, '\n')+1:]),
		Open:   openers[kind : kind+1],
		Close:  closers[kind : kind+1],
	}, true
}

// offsetOf returns the offset of a 1-based position, or the length of the text if the position is beyond it.
func offsetOf(text string, line, column int) int {
	for offset, r := range text {
		switch {
		case line > 1 && r == '\n':
			line--
		case line > 1:
		case column <= 1 || r == '\n':
			return offset
		default:
			column--
		}
	}
	return len(text)
}

// unclosed returns the offsets of the opening brackets that have no partner.
func (c code) unclosed() (offsets []int) {
	var open []int // the brackets that are open, the innermost last
	var counts [len(openers)]int
	pop := func() (at int) {
		at, open = open[len(open)-1], open[:len(open)-1]
		counts[strings.IndexByte(openers, c.mask[at])]--
		return at
	}
	for i := range len(c.mask) {
		if kind := strings.IndexByte(openers, c.mask[i]); kind >= 0 {
			open = append(open, i)
			counts[kind]++
		}
		if kind := strings.IndexByte(closers, c.mask[i]); kind >= 0 && counts[kind] > 0 {
			for at := pop(); c.mask[at] != openers[kind]; at = pop() {
				offsets = append(offsets, at) // a bracket around it is closed first
			}
		}
		if c.mask[i] == '\n' && len(open) > 0 && keywordLine.MatchString(c.mask[i:]) {
			for len(open) > 0 {
				offsets = append(offsets, pop())
			}
		}
	}
	return append(offsets, open...)
}
