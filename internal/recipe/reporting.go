package recipe

import (
	"cmp"
	"slices"
	"strings"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"

	"lockstep/internal/recipe/observe"
	"lockstep/internal/record/recipelog"
)

// WithValues returns a copy of the recipe that also records, in the asides of a trace, the value of each line of its
// main file and the fields of "my". The copy is slower, and reaches the limit on computation sooner.
func (r *Recipe) WithValues() (*Recipe, error) {
	return r.reread(&reader{reportsValues: true, dialect: dialectState{implied: r.dialect.implied}})
}

// A reporter collects the values that a client produces between two asides. It keeps the latest value of each line, so
// a long loop costs no memory.
type reporter struct {
	lock    *Lock
	record  func(recipelog.Aside)
	pending []recipelog.Aside // in the order in which the lines last ran
	fields  string            // the fields of "my" as they were last recorded
}

// recordAfterValues records the pending values, and then a. A client records an aside whenever it blocks or returns.
func (r *reporter) recordAfterValues(a recipelog.Aside) {
	for _, value := range r.pending {
		r.record(value)
	}
	r.pending = r.pending[:0]
	var fields []string
	for _, f := range r.lock.vars.fields {
		fields = append(fields, f.name+"="+show(f.value))
	}
	if text := strings.Join(fields, "\n"); text != r.fields {
		r.fields = text
		r.record(recipelog.Aside{Kind: recipelog.Fields, Text: text})
	}
	r.record(a)
}

// set replaces the pending value of a line. One with a remark stays, because a later round of a loop would hide it.
func (r *reporter) set(line *observe.Line, value, remark string) {
	next := recipelog.Aside{Kind: recipelog.Ran, Line: line.Number, Test: testOf(line), IsLoop: line.IsLoop, Text: value, Remark: remark}
	if i := r.indexOf(next); i >= 0 && r.pending[i].Remark != "" {
		next = r.pending[i]
	}
	r.replace(next)
}

// replace appends a to the pending asides, and removes an earlier one of the same kind and line.
func (r *reporter) replace(a recipelog.Aside) {
	if i := r.indexOf(a); i >= 0 {
		r.pending = slices.Delete(r.pending, i, i+1)
	}
	r.pending = append(r.pending, a)
}

func (r *reporter) indexOf(a recipelog.Aside) int {
	return slices.IndexFunc(r.pending, func(p recipelog.Aside) bool { return p.Kind == a.Kind && p.Line == a.Line })
}

// A shownOperand is an operand of a running line. Its text is taken at once, because the rest of the line may change it.
type shownOperand struct {
	value starlark.Value // nil if the line has not evaluated the operand
	text  string
}

// reportingHooks holds the functions that the code of [Recipe.WithValues] calls.
var reportingHooks = starlark.StringDict{
	observe.Begin: reportingHook(observe.Begin, func(t *task, line *observe.Line, _ starlark.Tuple) {
		if t.shownOperands == nil {
			t.shownOperands = map[*observe.Line][]shownOperand{}
		}
		t.shownOperands[line] = make([]shownOperand, line.Operands)
		t.lock.reporter.set(line, "", "")
	}),
	observe.Operand: reportingHook(observe.Operand, func(t *task, line *observe.Line, args starlark.Tuple) {
		i, _ := starlark.AsInt32(args[0])
		t.shownOperands[line][i] = shownOperand{args[1], showOn(line, args[1])}
	}),
	observe.Item: reportingHook(observe.Item, func(t *task, line *observe.Line, args starlark.Tuple) {
		sequence := t.shownOperands[line][0]
		text := valueText.T("item", "sequence", sequence.text, "name", line.Variable, "value", showOn(line, args[0]))
		t.lock.reporter.set(line, text, remarkOnOmission(sequence.value))
	}),
	observe.End: reportingHook(observe.End, func(t *task, line *observe.Line, args starlark.Tuple) {
		value, remark := describeLine(line, args[1], t.shownOperands[line])
		t.lock.reporter.set(line, value, remark)
		t.lock.reporter.noteStored(line, args[1])
	}),
}

// reportingHook returns a function that takes the index of a line and further arguments, and returns the last one.
func reportingHook(name string, report func(t *task, line *observe.Line, args starlark.Tuple)) *starlark.Builtin {
	return starlark.NewBuiltin(name, func(thread *starlark.Thread, _ *starlark.Builtin, args starlark.Tuple, _ []starlark.Tuple) (starlark.Value, error) {
		if t := taskOf(thread); t.lock != nil && t.lock.reporter != nil {
			i, _ := starlark.AsInt32(args[0])
			report(t, t.lock.recipe.reportingLines[i], args[1:])
		}
		return args[len(args)-1], nil
	})
}

func describeLine(line *observe.Line, v starlark.Value, operands []shownOperand) (value, remark string) {
	switch {
	case line.Role == observe.Silent, line.Role == observe.Effect && v == starlark.None:
		return "", ""
	case line.Role == observe.Effect && is[*watchValue](v): // "wait" returns its own argument
		return "", ""
	case line.Role != observe.Test:
		return showOn(line, v), remarkOnOmission(v)
	}
	test, outcome := describeTerm(line.Test, operands), v.Truth().String()
	switch {
	case test == outcome:
		value = test
	case isNegatedOperand(line.Test):
		value = valueText.T("test.negated", "value", describeTerm(line.Test.Terms[0], operands), "result", outcome)
	case isBool(v) && hasNegation(line.Test): // "not x is True" would read as "not (x is True)"
		value = valueText.T("test.gives", "test", test, "result", outcome)
	case isBool(v):
		value = valueText.T("test", "test", test, "result", outcome)
	default:
		value = valueText.T("test.truth", "test", test, "result", outcome)
	}
	return value, remarkOnTerm(line.Test, operands)
}

func isNegatedOperand(t *observe.Term) bool {
	return t.Op == syntax.NOT && t.Terms[0].Op == syntax.IDENT
}

func hasNegation(t *observe.Term) bool {
	return t.Op == syntax.NOT || slices.ContainsFunc(t.Terms, hasNegation)
}

// describeTerm returns a test with values in place of its operands, and "…" for those that it did not need.
func describeTerm(t *observe.Term, operands []shownOperand) string {
	if t.Op == syntax.IDENT {
		return cmp.Or(operands[t.Operand].text, "…")
	}
	first := describeTerm(t.Terms[0], operands)
	switch {
	case first == "…":
		return first
	case t.Op == syntax.LPAREN:
		return "(" + first + ")"
	case t.Op == syntax.NOT:
		return "not " + first
	case t.Op == syntax.DOT:
		return first + "." + t.Method + "(" + describeTerm(t.Terms[1], operands) + ")"
	}
	return first + " " + t.Op.String() + " " + describeTerm(t.Terms[1], operands)
}

// remarkOnTerm returns the first remark on the comparisons and operands of a test, or "".
func remarkOnTerm(t *observe.Term, operands []shownOperand) (remark string) {
	switch t.Op {
	case syntax.IDENT:
		return remarkOnOmission(operands[t.Operand].value)
	case syntax.EQL, syntax.NEQ:
		x, y := operands[t.Terms[0].Operand].value, operands[t.Terms[1].Operand].value
		if is[starlark.String](x) && is[starlark.String](y) {
			remark = cmp.Or(remarkOnPrefix(x, y), remarkOnPrefix(y, x), remarkOnZeros(x, y), remarkOnZeros(y, x))
		}
	case syntax.IN, syntax.NOT_IN:
		x, y := operands[t.Terms[0].Operand].value, operands[t.Terms[1].Operand].value
		if names, ok := y.(*childNames); ok && !names.stale {
			if found, _ := names.Has(x); !found {
				remark = remarkOnPrefix(x, names)
			}
		}
	}
	for _, part := range t.Terms {
		remark = cmp.Or(remark, remarkOnTerm(part, operands))
	}
	return remark
}
