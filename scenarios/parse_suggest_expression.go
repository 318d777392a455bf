package scenarios

import (
	"regexp"
	"slices"
	"strings"

	"lockstep/scenarios/internal/expression"
	"lockstep/scenarios/internal/yamltree"
)

// substitutionMarks matches the characters with which templates and shells mark a variable, as in {{n}} and ${n}.
var substitutionMarks = regexp.MustCompile(`[${}]`)

// suggestExpression adds a suggestion to the latest error if the invalid value n is an expression that lacks its "=", and
// whose result fits.
func (b *binder) suggestExpression(n *yamltree.Node, fits func(result string) bool) {
	text := strings.TrimSpace(substitutionMarks.ReplaceAllString(n.Text, ""))
	f, exprErr := expression.Compile(text, b.params)
	if exprErr != nil {
		return
	}
	isConstant := len(f.Names) == 0 // 1-3 is more likely a range than a subtraction
	if v, err := f.Eval(nil, b.params.Values); err == nil && !isConstant && fits(expression.Format(v)) {
		b.suggest(`"= ` + text + `"`)
	}
}

// reportInvalid is like [binder.reportIfTaken], for a value that should be of type t.
func (b *binder) reportInvalid(n *yamltree.Node, t ParamType, found, expected string) {
	if !b.inUntakenBranch {
		b.report(n, found, expected)
		b.suggestExpression(n, t.canParse)
	}
}

func (t ParamType) canParse(text string) bool {
	_, err := t.parse(text)
	return err == nil
}

// stringOrName matches a string in an expression, or a name with its fields.
var stringOrName = regexp.MustCompile(`'[^']*'|"[^"]*"|[\p{L}\p{N}_.-]+`)

// answerMeant returns the answer that an expression which returns a record stands for, in quotes, or "". The record is a client
// in place of its name, or a set of counts in place of their total.
func (b *binder) answerMeant(text string) string {
	withQuotedClients := stringOrName.ReplaceAllStringFunc(text, func(word string) string {
		if slices.Contains(b.plan.Processes, word) {
			return "'" + word + "'"
		}
		return word
	})
	for _, candidate := range []string{withQuotedClients, text + ".total"} {
		if f, err := expression.Compile(candidate, b.answers); err == nil && describeType(f.ResultType) != recordKind {
			return `"= ` + candidate + `"`
		}
	}
	return ""
}
