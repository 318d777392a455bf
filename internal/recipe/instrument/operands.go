package instrument

import (
	"slices"

	"go.starlark.net/syntax"
)

// operands returns the direct subexpressions of e in evaluation order.
func operands(e syntax.Expr) (list []*syntax.Expr) {
	switch e := e.(type) {
	case *syntax.BinaryExpr:
		list = append(list, &e.X, &e.Y)
	case *syntax.CallExpr:
		list = append(elements(&e.Fn), allElements(e.Args)...)
	case *syntax.Comprehension:
		for _, c := range e.Clauses {
			switch c := c.(type) {
			case *syntax.ForClause:
				list = append(list, &c.X)
			case *syntax.IfClause:
				list = append(list, &c.Cond)
			}
		}
		list = append(list, elements(&e.Body)...)
	case *syntax.CondExpr:
		list = append(list, &e.Cond, &e.True, &e.False)
	case *syntax.DictExpr:
		list = allElements(e.List)
	case *syntax.DotExpr:
		list = append(list, &e.X)
	case *syntax.IndexExpr:
		list = append(list, &e.X, &e.Y)
	case *syntax.LambdaExpr:
		list = defaults(e.Params)
	case *syntax.ListExpr:
		list = allElements(e.List)
	case *syntax.ParenExpr:
		list = append(list, &e.X)
	case *syntax.SliceExpr:
		list = append(list, &e.X, &e.Lo, &e.Hi, &e.Step)
	case *syntax.TupleExpr:
		list = allElements(e.List)
	case *syntax.UnaryExpr:
		list = append(list, &e.X)
	}
	return slices.DeleteFunc(list, func(x *syntax.Expr) bool { return *x == nil })
}

// elements returns the values within x: both sides of "key: value", the right side of "name = value", or else x itself.
func elements(x *syntax.Expr) []*syntax.Expr {
	switch e := (*x).(type) {
	case *syntax.DictEntry:
		return []*syntax.Expr{&e.Key, &e.Value}
	case *syntax.BinaryExpr:
		if e.Op == syntax.EQ {
			return []*syntax.Expr{&e.Y}
		}
	}
	return []*syntax.Expr{x}
}

func allElements(exprs []syntax.Expr) (list []*syntax.Expr) {
	for i := range exprs {
		list = append(list, elements(&exprs[i])...)
	}
	return list
}

// defaults returns the default values in a parameter list.
func defaults(params []syntax.Expr) (list []*syntax.Expr) {
	for _, p := range params {
		if b, ok := p.(*syntax.BinaryExpr); ok {
			list = append(list, &b.Y)
		}
	}
	return list
}

// isShortCircuit reports whether e is an "and", "or" or conditional expression. Such an expression keeps no operand on
// the stack while it evaluates the next.
func isShortCircuit(e syntax.Expr) bool {
	b, binary := e.(*syntax.BinaryExpr)
	_, conditional := e.(*syntax.CondExpr)
	return conditional || binary && (b.Op == syntax.AND || b.Op == syntax.OR)
}

// Targets returns the individual targets on the left side of an assignment, flattening tuples and lists.
func Targets(lhs syntax.Expr) (list []syntax.Expr) {
	switch lhs.(type) {
	case *syntax.ParenExpr, *syntax.TupleExpr, *syntax.ListExpr:
		for _, x := range operands(lhs) {
			list = append(list, Targets(*x)...)
		}
		return list
	}
	return []syntax.Expr{lhs}
}

// targetOperands returns the expressions that the left side of an assignment evaluates.
func targetOperands(lhs syntax.Expr) (list []*syntax.Expr) {
	for _, t := range Targets(lhs) {
		list = append(list, operands(t)...)
	}
	return list
}
