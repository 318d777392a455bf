package slips

import (
	"slices"

	"go.starlark.net/syntax"
)

// MayComplete reports whether execution may reach the end of a block.
func MayComplete(block []syntax.Stmt) bool { return !slices.ContainsFunc(block, neverCompletes) }

// neverCompletes reports whether execution can never go on from a statement to the next one.
func neverCompletes(s syntax.Stmt) bool {
	switch s := s.(type) {
	case *syntax.ReturnStmt:
		return true
	case *syntax.BranchStmt:
		return s.Token != syntax.PASS
	case *syntax.ExprStmt:
		call, ok := s.X.(*syntax.CallExpr)
		return ok && builtinName(call.Fn) == "fail"
	case *syntax.IfStmt:
		return !MayComplete(s.True) && !MayComplete(s.False)
	case *syntax.WhileStmt:
		return builtinName(s.Cond) == "True" && !hasBranch(s.Body, syntax.BREAK)
	}
	return false
}

// hasBranch reports whether the body of a loop has a break or continue statement that belongs to that loop.
func hasBranch(body []syntax.Stmt, branch syntax.Token) bool {
	return slices.ContainsFunc(body, func(s syntax.Stmt) bool {
		switch s := s.(type) {
		case *syntax.BranchStmt:
			return s.Token == branch
		case *syntax.IfStmt:
			return hasBranch(s.True, branch) || hasBranch(s.False, branch)
		}
		return false
	})
}

// Returns lists the return statements of a function's body, without those of its nested functions.
func Returns(body []syntax.Stmt) (all []*syntax.ReturnStmt) {
	for _, s := range body {
		switch s := s.(type) {
		case *syntax.ReturnStmt:
			all = append(all, s)
		case *syntax.DefStmt:
		default:
			all = append(all, Returns(slices.Concat(blocksOf(s)...))...)
		}
	}
	return all
}

// blocksOf returns the blocks that a node contains directly.
func blocksOf(n syntax.Node) [][]syntax.Stmt {
	switch n := n.(type) {
	case *syntax.DefStmt:
		return [][]syntax.Stmt{n.Body}
	case *syntax.ForStmt:
		return [][]syntax.Stmt{n.Body}
	case *syntax.WhileStmt:
		return [][]syntax.Stmt{n.Body}
	case *syntax.IfStmt:
		return [][]syntax.Stmt{n.True, n.False}
	}
	return nil
}

// checkReachable notes the first statement of a block that can never run.
func (c *checker) checkReachable(block []syntax.Stmt) {
	last := slices.IndexFunc(block, neverCompletes)
	if last < 0 || last == len(block)-1 {
		return
	}
	at, line := syntax.Start(block[last+1]), syntax.Start(block[last]).Line
	if _, isLoop := block[last].(*syntax.WhileStmt); isLoop {
		c.note(at, "", messages.English().T("note.after-loop", "line", line))
		return
	}
	c.note(at, "", messages.English().T("note.unreachable", "line", line))
}

// checkRepeats notes a loop whose body always leaves it.
func (c *checker) checkRepeats(loop syntax.Position, body []syntax.Stmt) {
	exit := slices.IndexFunc(body, neverCompletes)
	if exit < 0 || hasBranch(body, syntax.CONTINUE) {
		return
	}
	noteExit := func(keyword syntax.Token) {
		c.note(syntax.Start(body[exit]), "", messages.English().T("note.exit", "name", keyword, "line", loop.Line), messages.English().T("note.indentation"))
	}
	switch body[exit].(type) {
	case *syntax.ReturnStmt:
		noteExit(syntax.RETURN)
	case *syntax.BranchStmt:
		noteExit(syntax.BREAK)
	default:
		c.note(loop, "", messages.English().T("note.once"))
	}
}
