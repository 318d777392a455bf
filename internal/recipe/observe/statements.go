package observe

import (
	"slices"

	"go.starlark.net/syntax"

	"lockstep/internal/recipe/instrument"
)

// assignedField returns the name of the field that a statement sets, or "". Only "my" has fields that can be set.
func assignedField(s syntax.Stmt) string {
	if a, ok := s.(*syntax.AssignStmt); ok {
		if field, ok := instrument.Unparen(a.LHS).(*syntax.DotExpr); ok {
			return field.Name.Name
		}
	}
	return ""
}

// compares reports whether a statement, without its blocks, compares two values. A comparison with a
// marker or with an empty list only tests one.
func compares(s syntax.Stmt) (found bool) {
	syntax.Walk(s, func(n syntax.Node) bool {
		switch n := n.(type) {
		case syntax.Stmt:
			return n == s
		case *syntax.BinaryExpr:
			found = found || instrument.IsTest(n.Op) && !isMarker(n.X) && !isMarker(n.Y) && !testsEmptiness(n)
		case *syntax.CallExpr:
			found = found || affixTest(n) != nil
		}
		return true
	})
	return found
}

// isBoundedLoop reports whether a statement is a loop that can end by itself, unlike "while True".
func isBoundedLoop(s syntax.Stmt) bool {
	switch s := s.(type) {
	case *syntax.ForStmt:
		return true
	case *syntax.WhileStmt:
		return !isConstant(s.Cond)
	}
	return false
}

// isMarker reports whether an expression is None, True, False or LOST.
func isMarker(e syntax.Expr) bool {
	id, ok := e.(*syntax.Ident)
	return isConstant(e) || ok && id.Name == "LOST"
}

// testsEmptiness reports whether a comparison is written like len(names) == 0.
func testsEmptiness(e *syntax.BinaryExpr) bool {
	call, isCall := e.X.(*syntax.CallExpr)
	zero, isLiteral := e.Y.(*syntax.Literal)
	return isCall && calledName(call) == "len" && isLiteral && zero.Raw == "0"
}

// ranks reports whether a statement, without its blocks, tests whether one value is lower than another.
func ranks(s syntax.Stmt) (found bool) {
	syntax.Walk(s, func(n syntax.Node) bool {
		switch n := n.(type) {
		case syntax.Stmt:
			return n == s
		case *syntax.BinaryExpr:
			found = found || slices.Contains([]syntax.Token{syntax.LT, syntax.GT, syntax.LE, syntax.GE}, n.Op) && !testsEmptiness(n)
		}
		return true
	})
	return found
}
