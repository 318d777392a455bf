package expression

import (
	"math"
	"time"

	"github.com/expr-lang/expr/ast"
	"github.com/expr-lang/expr/builtin"
	"github.com/expr-lang/expr/conf"
	"github.com/expr-lang/expr/vm/runtime"
)

// Integers and durations wrap around in expr-lang. A formula keeps those results, but notes that they are wrong.

// Overflowed reports whether an integer or a duration has exceeded 64 bits in any evaluation so far.
func (f *Formula) Overflowed() bool { return f.overflowed.Load() }

// arithmetic holds expr-lang's implementation of each operator that can overflow.
var arithmetic = map[string]func(x, y any) any{"+": runtime.Add, "-": runtime.Subtract, "*": runtime.Multiply}

// An overflowPatcher replaces the operations that can overflow with calls of functions that note it. The tree must have
// been type-checked.
type overflowPatcher struct {
	formula *Formula
	config  *conf.Config
}

// Visit implements ast.Visitor.
func (p overflowPatcher) Visit(ptr *ast.Node) {
	f := p.formula
	switch n := (*ptr).(type) {
	case *ast.BinaryNode:
		if op := arithmetic[n.Operator]; op != nil {
			p.replace(ptr, n.Operator, func(args []any) any { return f.apply(op, args[0], args[1]) }, n.Left, n.Right)
		}
	case *ast.UnaryNode:
		if n.Operator == "-" {
			p.replace(ptr, "negate", func(args []any) any { return f.changeSign(runtime.Negate, args[0]) }, n.Node)
		}
	case *ast.BuiltinNode:
		switch n.Name {
		case "abs":
			p.replace(ptr, n.Name, func(args []any) any { return f.changeSign(builtin.Abs, args[0]) }, n.Arguments[0])
		case "sum":
			terms := n.Arguments[0]
			if len(n.Arguments) > 1 {
				terms = &ast.BuiltinNode{Name: "map", Arguments: n.Arguments}
			}
			p.replace(ptr, n.Name, func(args []any) any { return f.sum(args[0]) }, terms)
		}
	}
}

func (p overflowPatcher) replace(ptr *ast.Node, name string, compute func(args []any) any, operands ...ast.Node) {
	name = "checked " + name // no identifier has a space
	p.config.Functions[name] = &builtin.Function{Name: name, Func: func(args ...any) (any, error) { return compute(args), nil }}
	call := &ast.CallNode{Callee: &ast.IdentifierNode{Value: name}, Arguments: operands}
	call.SetNature(*(*ptr).Nature())
	ast.Patch(ptr, call)
}

// apply returns op(x, y). It detects an overflow by repeating the operation with floats: a result that has wrapped around
// is wrong by a multiple of 2^64, which is far more than any rounding error.
func (f *Formula) apply(op func(x, y any) any, x, y any) any {
	result := op(x, y)
	a, aIsWhole := wholeValue(x)
	b, bIsWhole := wholeValue(y)
	got, isWhole := wholeValue(result)
	if aIsWhole && bIsWhole && isWhole && math.Abs(op(float64(a), float64(b)).(float64)-float64(got)) > 1<<62 {
		f.overflowed.Store(true)
	}
	return result
}

// changeSign returns op(x) for an operation that overflows only on the lowest integer.
func (f *Formula) changeSign(op func(any) any, x any) any {
	if n, _ := wholeValue(x); n == math.MinInt64 {
		f.overflowed.Store(true)
	}
	return op(x)
}

func (f *Formula) sum(terms any) any {
	var total any = 0
	for i := range runtime.Len(terms) {
		total = f.apply(runtime.Add, total, runtime.Fetch(terms, i))
	}
	return total
}

// wholeValue returns the value of an integer or a duration, and reports whether v is one.
func wholeValue(v any) (n int64, ok bool) {
	switch v := v.(type) {
	case int:
		return int64(v), true
	case int64:
		return v, true
	case time.Duration:
		return int64(v), true
	}
	return 0, false
}
