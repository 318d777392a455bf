package scenarios

import "reflect"

// An Expectation is a boolean expression over the results of a run that must be true.
type Expectation struct {
	Pos     Pos
	Text    string
	formula *formula
	params  map[string]any
}

// Eval reports whether the expectation holds for the results of a run. For a comparison, got is the value of one
// operand, so that a failure can be reported as "requests.total == 110: got 112". For any other expression, got equals
// ok.
func (e *Expectation) Eval(results map[string]any) (ok bool, got any, err error) {
	v, err := e.formula.run(e.formula.program, results, e.params)
	if err != nil {
		return false, nil, err
	}
	ok = v.(bool)
	if e.formula.operand == nil {
		return ok, ok, nil
	}
	got, err = e.formula.run(e.formula.operand, results, e.params)
	return ok, got, err
}

// expectation compiles an expectation in the given scope. It returns nil after an error.
func (b *binder) expectation(n *node, in scope) *Expectation {
	f, text := b.boolExpr(n, in)
	if f == nil {
		return nil
	}
	return &Expectation{n.pos, text, f, b.plan.Params}
}

// boolExpr is like [binder.resultExpr], but requires a boolean result. The formula is nil if the expression is invalid.
func (b *binder) boolExpr(n *node, in scope) (f *formula, text string) {
	f, text, ok := b.resultExpr(n, in)
	if !ok {
		return nil, ""
	}
	if f.resultType == nil || f.resultType.Kind() != reflect.Bool {
		b.report(n, "the expression returns "+describeType(f.resultType), "a boolean")
		return nil, ""
	}
	return f, text
}
