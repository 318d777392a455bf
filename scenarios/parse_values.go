package scenarios

import (
	"cmp"
	"errors"
	"fmt"
	"reflect"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"lockstep/scenarios/internal/expression"
	"lockstep/scenarios/internal/yamltree"
)

// maxExpressions limits the number of expressions in a scenario, and thereby the cost of binding.
const maxExpressions = 1000

// An exprSource is the text of an expression within a scalar, with the delimiters around it.
type exprSource struct {
	node                *yamltree.Node
	before, text, after string
}

// exprPos returns the position of an expression, and reports whether the expression appears verbatim there. If it does
// not, the position is that of the enclosing scalar.
func (b *binder) exprPos(p exprSource) (at yamltree.Pos, exact bool) {
	whole := p.before + p.text + p.after
	at = b.source.Locate(p.node, whole)
	if exact = b.source.HasTextAt(at, whole); exact {
		at.Column += utf8.RuneCountInString(p.before)
	}
	return at, exact
}

// formula compiles an expression and reports any error at its position in the file.
func (b *binder) formula(p exprSource, in expression.Scope) (*expression.Formula, bool) {
	b.exprCount++
	if b.exprCount > maxExpressions {
		if b.exprCount == maxExpressions+1 {
			b.report(p.node, tooManyMessage("expressions", maxExpressions), "")
		}
		return nil, false
	}
	f, exprErr := expression.Compile(p.text, in)
	switch {
	case exprErr == nil:
		if !b.inUntakenBranch && b.plan != nil {
			b.plan.formulas = append(b.plan.formulas, placedFormula{f, p.node.Pos})
			b.checkComparedNames(p, f)
		}
		return f, true
	case exprErr == expression.ErrMissing:
		return nil, false
	}
	at, exact := b.exprPos(p)
	if exact {
		at.Column += exprErr.Offset
	}
	b.reportAt(at, exprErr.Found, exprErr.Expected)
	e := b.errs[len(b.errs)-1]
	b.suggest(cmp.Or(b.quotesMeant(p.text, in), expressionMeant(p.text, exprErr.Offset, in), exprErr.Suggestion))
	if exprErr.Found == expression.UnexpectedEnd && !p.node.Quoted && strings.Contains(e.Source, " #") {
		e.Found += "; quote an expression that contains #, which otherwise starts a YAML comment"
	}
	return nil, false
}

// eval evaluates an expression over the parameters.
func (b *binder) eval(p exprSource) (any, bool) {
	f, ok := b.formula(p, b.params)
	if !ok {
		return nil, false
	}
	v, err := f.Eval(nil, b.params.Values)
	if err != nil {
		if !b.inUntakenBranch {
			at, _ := b.exprPos(p)
			b.reportAt(at, "cannot evaluate the expression: "+err.Error(), "")
		}
		return nil, false
	}
	return v, true
}

// resultExpr compiles an expression over the results of a run. A leading "=" is optional.
func (b *binder) resultExpr(n *yamltree.Node, in expression.Scope) (f *expression.Formula, text string, ok bool) {
	if n.Kind != yamltree.Scalar {
		found, meant := n.String(), comparisonMeant(n, in)
		if n.Kind == yamltree.Mapping && meant == "" {
			found += ` (quote an expression that contains ": ")`
		}
		b.report(n, found, "an expression such as max_holders == 1")
		b.suggest(meant)
		return nil, "", false
	}
	text = strings.TrimSpace(n.Text)
	if !strings.HasPrefix(text, "==") {
		text = strings.TrimSpace(strings.TrimPrefix(text, "="))
	}
	in.Incomplete = in.Incomplete || b.inUntakenBranch
	f, ok = b.formula(exprSource{node: n, text: text}, in)
	return f, text, ok
}

// value returns the text of a scalar or, if it starts with "=", the value of its expression. It also returns a
// description of the value for error messages.
func (b *binder) value(n *yamltree.Node, expected string) (v any, desc string, ok bool) {
	if n.Kind != yamltree.Scalar {
		b.report(n, n.String(), expected)
		return nil, "", false
	}
	text, isExpression := strings.CutPrefix(n.Text, "=")
	if !isExpression {
		return n.Text, n.String(), true
	}
	text = strings.TrimSpace(text)
	if v, ok = b.eval(exprSource{node: n, text: text}); !ok {
		return nil, "", false
	}
	return v, fmt.Sprintf("%s evaluates to %s", text, expression.Format(v)), true
}

// int parses an integer in the range [lo, hi] and stores it in *dst. If n is nil, *dst is unchanged.
func (b *binder) int(n *yamltree.Node, lo, hi int, dst *int) { b.intOr("", n, lo, hi, dst) }

// optionalBool parses a boolean and stores it in *dst. If n is nil, *dst is unchanged.
func (b *binder) optionalBool(n *yamltree.Node, dst *bool) {
	if n == nil {
		return
	}
	if v, ok := b.bool(n); ok {
		*dst = v
	}
}

// intOr is like [binder.int], but appends alternatives to the description of the expected value in error messages.
func (b *binder) intOr(alternatives string, n *yamltree.Node, lo, hi int, dst *int) {
	if n == nil {
		return
	}
	expected := fmt.Sprintf("an integer from %d to %d%s", lo, hi, alternatives)
	v, desc, ok := b.value(n, expected)
	if !ok {
		return
	}
	var i int
	switch v := v.(type) {
	case int:
		i = v
	case float64: // division yields a float
		i = int(v)
		ok = float64(i) == v
	case string:
		var err error
		i, err = strconv.Atoi(v)
		ok = err == nil
	default:
		ok = false
	}
	if !ok || i < lo || i > hi {
		b.reportInvalid(n, Int, desc, expected)
		return
	}
	*dst = i
}

// duration parses a duration in the range [lo, expression.MaxDuration] and stores it in *dst. If n is nil, *dst is unchanged.
func (b *binder) duration(n *yamltree.Node, lo time.Duration, dst *time.Duration) {
	if n == nil {
		return
	}
	expected := Duration.String()
	if lo == -expression.MaxDuration {
		expected += " or -5s"
	}
	v, desc, ok := b.value(n, expected)
	if !ok {
		return
	}
	b.checkDuration(n, v, desc, expected, lo, dst)
}

func (b *binder) checkDuration(n *yamltree.Node, v any, desc, expected string, lo time.Duration, dst *time.Duration) {
	if _, err := expression.ParseDuration(expression.Format(v)); errors.Is(err, expression.ErrNoUnit) {
		b.reportIfTaken(n, err.Error(), "")
		return
	}
	if text, isText := v.(string); isText {
		if d, err := expression.ParseDuration(text); err == nil {
			v = d
		}
	}
	d, ok := v.(time.Duration)
	switch {
	case !ok:
		b.reportInvalid(n, Duration, desc, expected)
	case d < lo || d > expression.MaxDuration:
		b.reportIfTaken(n, desc, fmt.Sprintf("a duration from %s to %s", expression.Format(lo), expression.Format(expression.MaxDuration)))
	default:
		*dst = d
	}
}

// durationOr parses a positive duration and stores it in *dst. If n is nil or is the given keyword, *dst is unchanged.
func (b *binder) durationOr(keyword string, n *yamltree.Node, dst *time.Duration) {
	if n == nil {
		return
	}
	expected := quote(keyword) + " or " + Duration.String()
	v, desc, ok := b.value(n, expected)
	if !ok || v == keyword {
		return
	}
	b.checkDuration(n, v, desc, expected, 1, dst)
}

// word parses a name, which may be the result of an expression.
func (b *binder) word(n *yamltree.Node) (string, bool) {
	v, desc, ok := b.value(n, "a name")
	if !ok {
		return "", false
	}
	word, ok := v.(string)
	if !ok {
		b.report(n, desc, "a name")
	}
	return word, ok
}

// bool parses a boolean, which may be the result of an expression.
func (b *binder) bool(n *yamltree.Node) (v, ok bool) {
	const expected = "true, false or a boolean expression"
	got, desc, ok := b.value(n, expected)
	if !ok {
		return false, false
	}
	if v, ok := expression.ParseBool(expression.Format(got)); ok {
		return v, true
	}
	b.report(n, desc, expected)
	b.suggestExpression(n, Bool.canParse)
	return false, false
}

// recordKind is the term that error messages use for a structured value, such as a client or the request counts.
const recordKind = "a record"

// describeType returns a phrase for t, such as "a number", for use in error messages.
func describeType(t reflect.Type) string {
	switch {
	case t == reflect.TypeFor[time.Duration]():
		return "a duration"
	case t == nil || t.Kind() == reflect.Interface:
		return "values of mixed types"
	}
	switch t.Kind() {
	case reflect.Int, reflect.Float64:
		return "a number"
	case reflect.String:
		return "a string"
	case reflect.Slice:
		return "a list"
	case reflect.Bool:
		return "a boolean"
	}
	return recordKind
}
