package scenarios

import (
	"regexp"
	"slices"
	"strings"

	"lockstep/scenarios/internal/expression"
	"lockstep/trace"
)

// YAML needs no quotes around a word, so authors also omit them in an expression, as in c1.phase == holding.

// stringOrValue is like stringOrName, but keeps the phase that has two words whole.
var stringOrValue = regexp.MustCompile(regexp.QuoteMeta(trace.NotStarted.String()) + "|" + stringOrName.String())

// quotesMeant returns an invalid expression with the quotes that it lacks, itself in quotes, or "". It quotes only a value
// that the other operand can have, because any other word is more likely a misspelled name.
func (b *binder) quotesMeant(text string, in expression.Scope) string {
	values := b.comparableValues()
	var known, added []string
	for _, words := range values {
		known = append(known, words...)
	}
	candidate := stringOrValue.ReplaceAllStringFunc(text, func(word string) string {
		if !slices.Contains(known, word) {
			return word
		}
		added = append(added, word)
		return "'" + word + "'"
	})
	if strings.HasPrefix(candidate, "'") { // YAML would misread the suggestion
		return ""
	}
	f, exprErr := expression.Compile(candidate, in)
	if exprErr != nil {
		return ""
	}
	for _, word := range added {
		isComparedValue := func(c expression.ComparedString) bool {
			return c.Text == word && slices.Contains(values[c.Subject], word)
		}
		if !slices.ContainsFunc(f.ComparedStrings(), isComparedValue) {
			return ""
		}
	}
	return `"` + candidate + `"`
}

// comparableValues returns the strings that each [expression.ComparedString.Subject] is known to take.
func (b *binder) comparableValues() map[string][]string {
	values := map[string][]string{
		".phase": namesUpTo(trace.Running),
		".view":  namesUpTo(trace.SessionClosed),
	}
	if b.plan == nil {
		return values
	}
	for _, param := range b.plan.Scenario.Params {
		if value, isString := param.Default.(string); isString {
			values[param.Name] = append(param.Choices(), value)
		}
	}
	return values
}
