package python

import (
	"regexp"
	"slices"
	"strings"
)

// code is source text together with a mask of the same length. In the mask, comments are spaces and the contents of
// strings are filler, so that patterns match only real code.
type code struct{ text, mask string }

const filler = '~'

func newCode(text string) code {
	mask := []byte(text)
	for i := 0; i < len(text); i++ {
		switch text[i] {
		case '#':
			for ; i < len(text) && text[i] != '\n'; i++ {
				mask[i] = ' '
			}
		case '"', '\'':
			end := stringEnd(text, i)
			for j := i; j < end; j++ {
				mask[j] = filler
			}
			mask[i], mask[end-1] = '"', '"'
			i = end - 1
		}
	}
	return code{text, string(mask)}
}

// stringEnd returns the offset after the string literal that starts at the given quote. An unterminated string ends
// with its line or, if it is triple-quoted, with the text.
func stringEnd(text string, start int) int {
	quote := quoteOf(text[start:])
	for i := start + len(quote); i < len(text); i++ {
		switch {
		case text[i] == '\\':
			i++
		case strings.HasPrefix(text[i:], quote):
			return i + len(quote)
		case text[i] == '\n' && len(quote) == 1:
			return i
		}
	}
	return len(text)
}

// quoteOf returns the one or three quotes with which a string literal starts.
func quoteOf(literal string) string {
	if triple := strings.Repeat(literal[:1], 3); strings.HasPrefix(literal, triple) {
		return triple
	}
	return literal[:1]
}

func (c code) slice(from, to int) code { return code{c.text[from:to], c.mask[from:to]} }

// bounds returns the offsets of c without surrounding space and comments.
func (c code) bounds() (from, to int) {
	to = len(strings.TrimRight(c.mask, " \t\r\n"))
	return to - len(strings.TrimLeft(c.mask[:to], " \t\r\n")), to
}

func (c code) trim() code { return c.slice(c.bounds()) }

// nesting returns 1 for an opening bracket, -1 for a closing one, and otherwise 0.
func nesting(b byte) int {
	switch b {
	case '(', '[', '{':
		return 1
	case ')', ']', '}':
		return -1
	}
	return 0
}

// partner returns the offset of the bracket that matches the one at offset i, or -1.
func (c code) partner(i int) int {
	step := nesting(c.mask[i])
	for depth := 0; i >= 0 && i < len(c.mask); i += step {
		depth += nesting(c.mask[i])
		if depth == 0 {
			return i
		}
	}
	return -1
}

// enclosing returns the offset of the innermost bracket that is open at offset i, or -1.
func (c code) enclosing(i int) int {
	for depth := 0; i > 0; {
		i--
		depth += nesting(c.mask[i])
		if depth > 0 {
			return i
		}
	}
	return -1
}

// outline returns the mask with filler in place of everything inside brackets.
func (c code) outline() string {
	mask, depth := []byte(c.mask), 0
	for i, b := range mask {
		depth += nesting(b)
		if depth > 1 || depth == 1 && nesting(b) != 1 {
			mask[i] = filler
		}
	}
	return string(mask)
}

// cut slices c around the first separator outside brackets.
func (c code) cut(separator string) (before, after code, found bool) {
	i := strings.Index(c.outline(), separator)
	if i < 0 {
		return c, code{}, false
	}
	return c.slice(0, i), c.slice(i+len(separator), len(c.text)), true
}

// items splits c at the commas outside brackets, and trims each item.
func (c code) items() (list []string) {
	from := 0
	for part := range strings.SplitSeq(c.outline(), ",") {
		if item := c.slice(from, from+len(part)).trim(); item.text != "" {
			list = append(list, item.text)
		}
		from += len(part) + 1
	}
	return list
}

var (
	// operandPattern matches a name, literal or bracket, followed by any calls, indexes and fields, in an outline.
	operandPattern = `(?:\w*"~*"|\w+|[(\[{]~*[)\]}])(?:\.\w+|[(\[]~*[)\]])*`
	firstOperand   = regexp.MustCompile(`^\s*[-+]?` + operandPattern)
	lastOperand    = regexp.MustCompile(operandPattern + `\s*$`)
	wholeOperand   = regexp.MustCompile(`^` + operandPattern + `$`)
	callPattern    = regexp.MustCompile(`(\w+)\(`)
)

// operandBefore returns the offset of the operand that ends at offset i, or -1.
func (c code) operandBefore(i int) int {
	from := c.enclosing(i) + 1
	if at := lastOperand.FindStringIndex(c.slice(from, i).outline()); at != nil {
		return from + at[0]
	}
	return -1
}

// operandAfter returns the end of the operand that starts at offset i, or -1.
func (c code) operandAfter(i int) int {
	if at := firstOperand.FindStringIndex(c.slice(i, len(c.text)).outline()); at != nil {
		return i + at[1]
	}
	return -1
}

// mayRequest reports whether c calls anything but a few functions that send no request.
func (c code) mayRequest() bool {
	return slices.ContainsFunc(callPattern.FindAllStringSubmatch(c.mask, -1), func(m []string) bool {
		return !slices.Contains([]string{"len", "str", "int", "print", "format", "index"}, m[1])
	})
}

// asOperand returns an expression in parentheses, unless it needs none.
func asOperand(expr string) string {
	if wholeOperand.MatchString(newCode(expr).outline()) {
		return expr
	}
	return "(" + expr + ")"
}
