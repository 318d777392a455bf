package expression

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/expr-lang/expr/ast"
	"github.com/expr-lang/expr/parser"
)

// This file finds what the author of an invalid expression probably meant. It suggests only expressions that compile.

// explain improves the error of an expression.
func (s Scope) explain(text string, err *Error) *Error {
	tree, syntaxErr := parser.Parse(s.maskHyphens(text))
	if syntaxErr != nil {
		return s.explainDurations(text, err)
	}
	failed := ast.Find(tree.Node, func(n ast.Node) bool {
		b, ok := n.(*ast.BinaryNode)
		return ok && b.Location().From == err.Offset && slices.Contains(comparisonOps, b.Operator)
	})
	if failed != nil {
		err.Suggestion = strings.Join(s.compiling(s.comparisonsMeant(failed.(*ast.BinaryNode))...), " or ")
	}
	return err
}

// compiling returns the candidates that compile, in quotes.
func (s Scope) compiling(candidates ...string) (valid []string) {
	for _, text := range candidates {
		if _, err := compile(text, s); err == nil {
			valid = append(valid, `"`+text+`"`)
		}
	}
	return valid
}

// comparisonsMeant returns candidates for a comparison of a list or a record with a single value.
//
//i18n:ignore expressions
func (s Scope) comparisonsMeant(n *ast.BinaryNode) []string {
	left, right := s.operandText(n.Left), s.operandText(n.Right)
	compare := func(a, b string) string { return a + " " + n.Operator + " " + b }
	if n.Operator == "contains" || n.Operator == "in" {
		return []string{right + " in " + left}
	}
	if s.yieldsNames(&n.Left) || s.yieldsNames(&n.Right) {
		membership := map[string]string{"==": "in", "!=": "not in"}[n.Operator]
		for _, operands := range [][2]string{{left, right}, {right, left}} {
			list, element := operands[0], operands[1]
			if test := strings.Join([]string{element, membership, list}, " "); s.compiling(test) != nil {
				return []string{test, compare(list, "["+element+"]")}
			}
		}
		return []string{compare("len("+left+")", right), compare(left, "len("+right+")")}
	}
	return []string{compare(left+".total", right), compare(left, right+".total")}
}

// operandText omits the quotes of a client's name, because YAML misreads an expression that starts with a quote.
func (s Scope) operandText(n ast.Node) string {
	if name, ok := n.(*ast.StringNode); ok && slices.Contains(s.Clients, name.Value) {
		return name.Value
	}
	return strings.NewReplacer(hyphenMask, "-", `"`, "'").Replace(n.String())
}

// quantityOrWord matches a number with a unit. It also matches strings and names, so that the digits in them are skipped.
var quantityOrWord = regexp.MustCompile(`(?:\d+(?:\.\d+)? ?\pL+)+|` + stringOrName.String())

// explainDurations replaces a syntax error if the expression has a duration such as 10s, which is valid elsewhere in a file.
func (s Scope) explainDurations(text string, err *Error) *Error {
	rewrite := func(format func(time.Duration) string) string {
		return quantityOrWord.ReplaceAllStringFunc(text, func(word string) string {
			if d, ok := durationWithUnit(word); ok {
				return format(d)
			}
			return word
		})
	}
	for _, span := range quantityOrWord.FindAllStringIndex(text, -1) {
		word := text[span[0]:span[1]]
		d, ok := durationWithUnit(word)
		if !ok {
			continue
		}
		explained := &Error{
			Offset:   len([]rune(text[:span[0]])),
			Found:    fmt.Sprintf("a number in an expression cannot have a unit, as %q does", word),
			Expected: fmt.Sprintf("%s for a time in milliseconds, or %s for a duration", asMilliseconds(d), asDurationCall(d)),
		}
		if valid := s.compiling(rewrite(asDurationCall), rewrite(asMilliseconds)); valid != nil {
			explained.Suggestion = valid[0]
		}
		return explained
	}
	return err
}

func durationWithUnit(word string) (time.Duration, bool) {
	d, err := ParseDuration(word)
	return d, err == nil && word != "0"
}

func asDurationCall(d time.Duration) string { return "duration('" + Format(d) + "')" }

func asMilliseconds(d time.Duration) string {
	return strconv.FormatFloat(float64(d)/float64(time.Millisecond), 'f', -1, 64)
}

// goTypes gives the manual's term for the Go types in expr-lang's messages. Containers come before their elements.
var goTypes = []struct {
	pattern *regexp.Regexp
	term    string
}{
	{regexp.MustCompile(`interface \{\}`), "value"},
	{regexp.MustCompile(`map\[string\][\w.]+`), "record"},
	{regexp.MustCompile(`(\[\])+[\w.]+`), "list"},
	{regexp.MustCompile(`\bscenarios\.\w+`), "record"},
	{regexp.MustCompile(`\bfloat64\b`), "float"},
}

func withoutGoTypes(message string) string {
	for _, t := range goTypes {
		message = t.pattern.ReplaceAllString(message, t.term)
	}
	return message
}
