package instrument

import (
	"maps"
	"slices"

	"go.starlark.net/resolve"
	"go.starlark.net/syntax"
)

// Liveness is a backward analysis by variable name: each function takes the variables that are live after a
// construct and returns those that are live before it. Variables captured by a closure are not tracked, and the
// caller must treat them as always live.

// Names is a set of identifiers.
type Names map[string]bool

func union(a, b Names) Names {
	u := make(Names, len(a)+len(b))
	maps.Copy(u, a)
	maps.Copy(u, b)
	return u
}

// loopExits holds the variables that are live at the targets of a loop's "break" and "continue" statements.
type loopExits struct{ afterLoop, loopHead Names }

func (a *Analysis) liveBlock(body []syntax.Stmt, live Names, loop loopExits) Names {
	for _, s := range slices.Backward(body) {
		live = a.liveStatement(s, live, loop)
	}
	return live
}

func (a *Analysis) liveStatement(s syntax.Stmt, live Names, loop loopExits) Names {
	switch s := s.(type) {
	case *syntax.AssignStmt:
		if s.Op == syntax.EQ {
			return a.liveExpr(s.RHS, a.liveTargets(s.LHS, live))
		}
		return a.liveExpr(s.RHS, a.liveExpr(s.LHS, a.liveExpr(s.RHS, live)))
	case *syntax.BranchStmt:
		switch s.Token {
		case syntax.BREAK:
			return loop.afterLoop
		case syntax.CONTINUE:
			return loop.loopHead
		}
	case *syntax.DefStmt:
		a.liveBlock(s.Body, nil, loopExits{})
		return a.liveOperands(defaults(s.Params), live)
	case *syntax.ExprStmt:
		return a.liveExpr(s.X, live)
	case *syntax.ReturnStmt:
		return a.liveExpr(s.Result, nil)
	case *syntax.IfStmt:
		return a.liveExpr(s.Cond, union(a.liveBlock(s.True, live, loop), a.liveBlock(s.False, live, loop)))
	case *syntax.WhileStmt:
		exit := live
		if id, ok := s.Cond.(*syntax.Ident); ok && id.Name == "True" {
			exit = nil
		}
		return a.fixpoint(s, func(head Names) Names {
			return a.liveExpr(s.Cond, union(exit, a.liveBlock(s.Body, head, loopExits{live, head})))
		})
	case *syntax.ForStmt:
		return a.liveExpr(s.X, a.fixpoint(s, func(head Names) Names {
			body := a.liveBlock(s.Body, head, loopExits{live, head})
			id, simple := s.Vars.(*syntax.Ident)
			a.readsVariable[s] = !simple || (body[id.Name] || isCaptured(id)) && a.Relevance.ceilings[variableSlot(id)] != Irrelevant
			return union(live, a.liveTargets(s.Vars, body))
		}))
	}
	return live
}

func isCaptured(id *syntax.Ident) bool {
	b, resolved := id.Binding.(*resolve.Binding)
	return !resolved || b.Scope == resolve.Cell
}

// fixpoint computes the variables that are live at the head of a loop. It resumes from the loop's previous result,
// so that nested loops do not take exponential time.
func (a *Analysis) fixpoint(loop syntax.Node, iterate func(head Names) Names) Names {
	for {
		head := a.heads[loop]
		if a.heads[loop] = union(head, iterate(head)); len(a.heads[loop]) == len(head) {
			return head
		}
	}
}

func (a *Analysis) liveTargets(lhs syntax.Expr, live Names) Names {
	for _, t := range slices.Backward(Targets(lhs)) {
		if id, ok := t.(*syntax.Ident); ok {
			live = maps.Clone(live)
			delete(live, id.Name)
		}
		live = a.liveOperands(operands(t), live)
	}
	return live
}

func (a *Analysis) liveExpr(e syntax.Expr, live Names) Names {
	switch e := e.(type) {
	case *syntax.Ident:
		return union(live, Names{e.Name: true})
	case *syntax.DotExpr:
		a.Fields[e.Name.Name] = true
	case *syntax.CallExpr:
		at := SiteOf(e.Lparen)
		a.Live[at] = union(a.Live[at], live)
	case *syntax.LambdaExpr:
		a.liveExpr(e.Body, nil)
	case *syntax.Comprehension:
		parts := operands(e)
		inside := a.fixpoint(e, func(head Names) Names { return a.liveOperands(parts[1:], union(head, live)) })
		before := maps.Clone(inside)
		for _, t := range Targets(e.Clauses[0].(*syntax.ForClause).Vars) {
			if id, ok := t.(*syntax.Ident); ok && !live[id.Name] {
				delete(before, id.Name)
			}
		}
		return a.liveExpr(*parts[0], before)
	}
	return a.liveOperands(operands(e), live)
}

func (a *Analysis) liveOperands(list []*syntax.Expr, live Names) Names {
	for _, x := range slices.Backward(list) {
		live = a.liveExpr(*x, live)
	}
	return live
}
