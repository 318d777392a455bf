package slips

import (
	"go.starlark.net/syntax"

	"lockstep/internal/recipe/instrument"
)

// checkComparison notes an equality test whose operands are always different, or always the same.
func (c *checker) checkComparison(e *syntax.BinaryExpr) {
	if e.Op != syntax.EQL && e.Op != syntax.NEQ || c.CoercesSQL {
		return
	}
	if source := c.source(e.X); source != "" && source == c.source(e.Y) && isPlainRead(e.X) {
		c.note(e.OpPos, "", messages.English().T("note.same", "value", source))
		return
	}
	subject, other := operands(e)
	has, wants := c.kindsOf(subject), c.kindsOf(other)
	if mayEqual(has, wants) || has.String() == "" || wants.String() == "" {
		return
	}
	expected := wants.String()
	if isConstant(other) && c.source(other) != "" {
		expected = c.source(other)
	}
	fact := c.describeMismatch(subject, has, expected)
	switch {
	case fact == "":
	case has == watch && wants == none:
		c.note(e.OpPos, c.asTruthTest(e), fact, messages.English().T("note.watch"))
	case wants == boolean && isConstant(other) && meansSuccessIfTrue(has):
		c.note(e.OpPos, c.asTruthTest(e), fact, messages.English().T("note.truth"))
	case wants == lost:
		c.note(e.OpPos, "", fact, messages.English().T("note.lost"))
	case has&lost != 0 && isString(other, "LOST"):
		c.note(e.OpPos, c.replace(other, "LOST"), fact)
	default:
		c.note(e.OpPos, "", fact)
	}
}

// meansSuccessIfTrue reports whether a result of these kinds is true exactly if its request found or made a znode.
// That excludes LOST, which is false although the request may have succeeded.
func meansSuccessIfTrue(k kinds) bool { return k == text|none || k == stat|none || k == watch }

// operands returns the operands of a comparison, with a constant in second place.
func operands(e *syntax.BinaryExpr) (subject, other syntax.Expr) {
	if isConstant(e.X) {
		return e.Y, e.X
	}
	return e.X, e.Y
}

func isConstant(e syntax.Expr) bool {
	_, isLiteral := instrument.Unparen(e).(*syntax.Literal)
	return isLiteral || constants[builtinName(e)] != 0
}

func isString(e syntax.Expr, text string) bool {
	literal, ok := e.(*syntax.Literal)
	return ok && literal.Value == text
}

// isPlainRead reports whether e consists of names, fields of "my" and indexes, so that it has the same value twice.
func isPlainRead(e syntax.Expr) bool {
	switch e := e.(type) {
	case *syntax.Ident, *syntax.Literal:
		return true
	case *syntax.DotExpr:
		return isNamed(e.X, "my")
	case *syntax.IndexExpr:
		return isPlainRead(e.X) && isPlainRead(e.Y)
	}
	return false
}

// describeMismatch returns the clause that says what an operand is, or "" if the operand cannot be quoted.
func (c *checker) describeMismatch(subject syntax.Expr, has kinds, expected string) string {
	if call, ok := instrument.Unparen(subject).(*syntax.CallExpr); ok {
		if id, ok := call.Fn.(*syntax.Ident); ok {
			return messages.English().T("note.returns", "function", id.Name, "text", has, "kind", expected)
		}
	}
	if c.source(subject) == "" {
		return ""
	}
	return messages.English().T("note.is", "code", c.source(subject), "text", has, "kind", expected)
}

// asTruthTest returns the line of a comparison with None, True or False, in which the other operand is tested directly.
// It returns "" unless the result is used only as a condition.
func (c *checker) asTruthTest(e *syntax.BinaryExpr) string {
	subject, constant := operands(e)
	test := c.source(subject)
	if test == "" || !c.isCondition(e) {
		return ""
	}
	if wantsTrue := (builtinName(constant) == "True") == (e.Op == syntax.EQL); !wantsTrue {
		test = "not " + test
	}
	return c.replace(e, test)
}

func (c *checker) isCondition(e syntax.Expr) (found bool) {
	syntax.Walk(c.Tree, func(n syntax.Node) bool {
		for _, test := range testsOf(n) {
			found = found || test == e
		}
		return !found
	})
	return found
}

// testsOf returns the expressions of which a node uses only the truth.
func testsOf(n syntax.Node) []syntax.Expr {
	switch n := n.(type) {
	case *syntax.IfStmt:
		return splitCondition(n.Cond)
	case *syntax.WhileStmt:
		return splitCondition(n.Cond)
	case *syntax.CondExpr:
		return splitCondition(n.Cond)
	case *syntax.IfClause:
		return splitCondition(n.Cond)
	}
	return nil
}

// splitCondition returns the parts of a condition that "and", "or" and "not" combine.
func splitCondition(e syntax.Expr) []syntax.Expr {
	switch e := e.(type) {
	case *syntax.ParenExpr:
		return splitCondition(e.X)
	case *syntax.UnaryExpr:
		if e.Op == syntax.NOT {
			return splitCondition(e.X)
		}
	case *syntax.BinaryExpr:
		if e.Op == syntax.AND || e.Op == syntax.OR {
			return append(splitCondition(e.X), splitCondition(e.Y)...)
		}
	}
	return []syntax.Expr{e}
}

// TruthTests returns corrections for the lines that compare a watch with None, by line number. A watch on a missing znode
// is false but not None, so such a line would wait forever. Unlike [Find], it also corrects a variable that may be None:
// the truth test is right either way.
func TruthTests(f File) map[int]string {
	c, fixes := newChecker(f), map[int]string{}
	syntax.Walk(f.Tree, func(n syntax.Node) bool {
		e, ok := n.(*syntax.BinaryExpr)
		if !ok || e.Op != syntax.EQL && e.Op != syntax.NEQ {
			return true
		}
		if subject, other := operands(e); builtinName(other) == "None" && c.isWatchOrNone(subject) {
			fixes[int(e.OpPos.Line)] = c.asTruthTest(e)
		}
		return true
	})
	return fixes
}

func (c *checker) isWatchOrNone(e syntax.Expr) bool {
	v := c.of(e)
	return c.kindsOf(e)&^none == watch || v != nil && v.isWaited
}
