package recipe

import (
	"go.starlark.net/starlark"
	"go.starlark.net/syntax"
)

// The interpreter has positions only for instructions that can fail, so it would blame "while True: pass" on some other line.
// Each while loop therefore checks the limit on computation itself, shortly before the interpreter does.

// loopGuard names the guard that receives the condition of a while loop, and the number of while loops around that one.
const loopGuard = "(while)"

// loopMargin is the number of steps before maxSteps at which an outermost loop stops.
const loopMargin = 20_000

// checkLoop implements loopGuard. A deeper loop has a smaller margin, so that it is blamed only if it does not return to the
// loop around it.
func checkLoop(t *starlark.Thread, args starlark.Tuple) (starlark.Value, error) {
	if t.Steps < maxSteps-loopMargin {
		return args[0], nil
	}
	outerLoops, _ := starlark.AsInt32(args[1])
	depth := outerLoops + t.CallStackDepth()
	if t.Steps >= uint64(maxSteps-loopMargin/depth) {
		return nil, errStepLimit
	}
	return args[0], nil
}

// guardLoops inserts loopGuard into the while loops among some statements, which are inside the given number of such loops.
func guardLoops(stmts []syntax.Stmt, outerLoops int64) {
	for _, stmt := range stmts {
		switch s := stmt.(type) {
		case *syntax.DefStmt:
			guardLoops(s.Body, 0)
		case *syntax.ForStmt:
			guardLoops(s.Body, outerLoops)
		case *syntax.IfStmt:
			guardLoops(s.True, outerLoops)
			guardLoops(s.False, outerLoops)
		case *syntax.WhileStmt:
			count := &syntax.Literal{Token: syntax.INT, TokenPos: s.While, Value: outerLoops}
			s.Cond = guardCall(loopGuard, s.While, s.Cond, count)
			guardLoops(s.Body, outerLoops+1)
		}
	}
}
