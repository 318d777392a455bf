package i18n

import (
	"regexp"
	"strings"
)

// nesting records the quotations and brackets of a line. The value of a placeholder never starts inside a pair and ends
// outside it, or the reverse. A quote or bracket that has no partner is an ordinary character.
type nesting struct {
	line string
	// enclosing holds, for the position before each byte and for the end of the line, the innermost pair around it. That is
	// the zero span outside all pairs.
	enclosing []span
}

// delimiter matches, in order: a quote that an error mentions as a character, a quotation, and a bracket.
var delimiter = regexp.MustCompile(`\("\)|'["()\[\]{}]'|"(?:[^"\\]|\\.)*"|[()\[\]{}]`)

func nestingOf(line string) nesting {
	n := nesting{line: line, enclosing: make([]span, len(line)+1)}
	var open []int // the positions of the brackets that are not closed yet
	for _, at := range delimiter.FindAllStringIndex(line, -1) {
		switch token := line[at[0]:at[1]]; {
		case token[0] == '"':
			n.enclose(span{at[0], at[1]})
		case len(token) > 1:
		case strings.Contains("([{", token):
			open = append(open, at[0])
		case len(open) > 0:
			n.enclose(span{open[len(open)-1], at[1]})
			open = open[:len(open)-1]
		}
	}
	return n
}

// enclose records a pair. The pairs inside it must have been recorded already.
func (n nesting) enclose(pair span) {
	for i := pair.start + 1; i < pair.end; i++ {
		if n.enclosing[i] == (span{}) {
			n.enclosing[i] = pair
		}
	}
}

func (n nesting) isBalanced(s span) bool { return n.enclosing[s.start] == n.enclosing[s.end] }

// isQuotation reports whether a span is exactly one text in double quotes.
func (n nesting) isQuotation(s span) bool {
	return s.start < s.end && n.line[s.start] == '"' && n.enclosing[s.start+1] == s
}

func (n nesting) isInsideQuotation(s span) bool { return n.isQuotation(n.enclosing[s.start]) }
