package boardview

import (
	"strings"
	"unicode/utf8"

	"lockstep/internal/presentation/look"
)

// clauseEnds is the punctuation that ends a clause. It lacks the ASCII comma, which also separates arguments in code.
const clauseEnds = ";；，"

// WrapClauses wraps any text to w cells, and does not break its last clause if that fits in a row. This rule of line
// breaking depends only on punctuation. It keeps code at the end of a sentence easy to copy.
func WrapClauses(text string, w int) []string {
	rows := look.Wrap(text, w)
	i := strings.LastIndexAny(text, clauseEnds)
	if i < 0 || len(rows) < 2 || strings.Contains(text, "\n") {
		return rows
	}
	_, size := utf8.DecodeRuneInString(text[i:])
	start := text[:i+size]
	clause := strings.TrimPrefix(text[i+size:], " ")
	isWhole := look.Width(rows[len(rows)-1]) >= look.Width(clause)
	if isWhole || look.Width(clause) > w {
		return rows
	}
	return append(look.Wrap(start, w), clause)
}
