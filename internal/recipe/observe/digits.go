package observe

import (
	"slices"

	"go.starlark.net/syntax"
)

// textFunctions are the functions and methods that take a text apart, or order texts.
var textFunctions = []string{"int", "sorted", "min", "max", "split", "rsplit", "partition", "rpartition", "removeprefix",
	"lstrip", "replace", "endswith"}

// readsDigits reports whether a statement, without its blocks, may depend on the digits of a name.
func readsDigits(s syntax.Stmt) (found bool) {
	syntax.Walk(s, func(n syntax.Node) bool {
		switch n := n.(type) {
		case syntax.Stmt:
			return n == s
		case *syntax.CallExpr:
			found = found || slices.Contains(textFunctions, calledName(n))
		case *syntax.SliceExpr:
			found = found || isFixed(n.Lo) || isFixed(n.Hi) // queue[:at] is more likely a list
		case *syntax.BinaryExpr:
			found = found || slices.Contains([]syntax.Token{syntax.LT, syntax.GT, syntax.LE, syntax.GE}, n.Op)
		}
		return true
	})
	return found
}

func calledName(call *syntax.CallExpr) string {
	switch fn := call.Fn.(type) {
	case *syntax.Ident:
		return fn.Name
	case *syntax.DotExpr:
		return fn.Name.Name
	}
	return ""
}

// isFixed reports whether a bound of a slice is written like 5, -10 or len(prefix).
func isFixed(bound syntax.Expr) bool {
	switch bound := bound.(type) {
	case *syntax.Literal, *syntax.UnaryExpr:
		return true
	case *syntax.CallExpr:
		return calledName(bound) == "len"
	}
	return false
}
