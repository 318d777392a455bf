package recipe

import (
	"fmt"

	"go.starlark.net/syntax"

	"lockstep/internal/recipe/instrument"
)

// temporaryPrefix starts the names of the variables that hoistTargets adds. A recipe cannot refer to them.
const temporaryPrefix = "·temporary"

// hoistTargets rewrites each statement such as "x[f()] += y" to "t = f(); x[t] += y". Guards and instrumentation can
// then read the target a second time without repeating a side effect.
func hoistTargets(block []syntax.Stmt) (out []syntax.Stmt) {
	hoist := func(operand *syntax.Expr) {
		if _, simple := (*operand).(*syntax.Ident); simple {
			return
		}
		at := syntax.Start(*operand)
		name := fmt.Sprintf("%s%d:%d", temporaryPrefix, at.Line, at.Col)
		out = append(out, &syntax.AssignStmt{LHS: &syntax.Ident{NamePos: at, Name: name}, OpPos: at, Op: syntax.EQ, RHS: *operand})
		*operand = &syntax.Ident{NamePos: at, Name: name}
	}
	for _, s := range block {
		switch s := s.(type) {
		case *syntax.DefStmt:
			s.Body = hoistTargets(s.Body)
		case *syntax.ForStmt:
			s.Body = hoistTargets(s.Body)
		case *syntax.WhileStmt:
			s.Body = hoistTargets(s.Body)
		case *syntax.IfStmt:
			s.True, s.False = hoistTargets(s.True), hoistTargets(s.False)
		case *syntax.AssignStmt:
			if s.Op == syntax.EQ {
				break
			}
			s.LHS = instrument.Unparen(s.LHS)
			if _, exact := instrument.CopyTarget(s.LHS); exact {
				break
			}
			switch target := s.LHS.(type) {
			case *syntax.IndexExpr:
				hoist(&target.X)
				hoist(&target.Y)
			case *syntax.DotExpr:
				hoist(&target.X)
			}
		}
		out = append(out, s)
	}
	return out
}
