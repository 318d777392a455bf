package scenarios

import (
	"reflect"

	"lockstep/scenarios/internal/expression"
	"lockstep/scenarios/internal/yamltree"
)

// An Expectation is a boolean expression over the results of a run that must be true.
type Expectation struct {
	Pos     Pos
	Text    string
	formula *expression.Formula
	params  map[string]any
}

// Eval reports whether the expectation holds for the results of a run. For a comparison, got is the value of one
// operand, so that a failure can be reported as "requests.total == 110: got 112". For any other expression, got equals
// ok.
func (e *Expectation) Eval(results map[string]any) (ok bool, got any, err error) {
	v, err := e.formula.Eval(results, e.params)
	if err != nil {
		return false, nil, err
	}
	got, err = e.formula.Explain(results, e.params)
	return v.(bool), got, err
}

// expectation compiles an expectation in the given scope. It returns nil after an error.
func (b *binder) expectation(n *yamltree.Node, in expression.Scope) *Expectation {
	f, text := b.boolExpr(n, in)
	if f == nil {
		return nil
	}
	return &Expectation{Pos(n.Pos), text, f, b.plan.Params}
}

// boolExpr is like [binder.resultExpr], but requires a boolean result. The formula is nil if the expression is invalid.
func (b *binder) boolExpr(n *yamltree.Node, in expression.Scope) (f *expression.Formula, text string) {
	f, text, ok := b.resultExpr(n, in)
	if !ok {
		return nil, ""
	}
	if f.ResultType == nil || f.ResultType.Kind() != reflect.Bool {
		b.report(n, "the expression returns "+describeType(f.ResultType), "a boolean")
		return nil, ""
	}
	return f, text
}
