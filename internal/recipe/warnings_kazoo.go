package recipe

import (
	"slices"
	"strings"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"

	"lockstep/internal/recipe/instrument"
	"lockstep/zk"
)

// kazooHabit returns the key of a warning if a node depends on a result that differs in kazoo, and otherwise "".
func (m *module) kazooHabit(n syntax.Node, assigned assignments) string {
	from := func(e syntax.Expr, matches func(*syntax.CallExpr) bool) bool {
		calls := m.sourceCalls(e, assigned)
		return calls != nil && !slices.ContainsFunc(calls, func(c *syntax.CallExpr) bool { return !matches(c) })
	}
	switch {
	case slices.ContainsFunc(m.usedAsNames(n), func(e syntax.Expr) bool { return from(e, m.createsByPath) }):
		return "warning.kazoo.path"
	case from(m.usedAsPair(n), m.getsOnlyData):
		return "warning.kazoo.get"
	case m.ignoresExistingZnode(n) && slices.Contains(m.definedNames(), "acquire"): // only a lock needs one owner
		return "warning.kazoo.exists"
	}
	return ""
}

// usedAsNames returns the operands of n for which it matters whether they are a znode's name or its path.
func (m *module) usedAsNames(n syntax.Node) []syntax.Expr {
	switch n := n.(type) {
	case *syntax.BinaryExpr:
		compares := isComparison(n.Op) || n.Op == syntax.IN || n.Op == syntax.NOT_IN
		if compares && m.constantValue(n.X) == nil && m.constantValue(n.Y) == nil {
			return []syntax.Expr{n.X, n.Y}
		}
	case *syntax.CallExpr:
		if method, ok := n.Fn.(*syntax.DotExpr); ok && method.Name.Name == "index" {
			return n.Args
		}
	case *syntax.SliceExpr:
		if _, fromEnd := n.Lo.(*syntax.UnaryExpr); n.Lo != nil && !fromEnd {
			return []syntax.Expr{n.X}
		}
	}
	return nil
}

// usedAsPair returns the expression that n unpacks into two values or indexes with 0 or 1, or else nil.
func (m *module) usedAsPair(n syntax.Node) syntax.Expr {
	switch n := n.(type) {
	case *syntax.IndexExpr:
		if i := m.constantValue(n.Y); i == starlark.MakeInt(0) || i == starlark.MakeInt(1) {
			return n.X
		}
	case *syntax.AssignStmt:
		if len(instrument.Targets(n.LHS)) == 2 {
			return n.RHS
		}
	}
	return nil
}

// argumentsOf returns the arguments of a call by parameter name, or nil unless the call runs the named built-in.
func (m *module) argumentsOf(call *syntax.CallExpr, name string) map[string]syntax.Expr {
	b, args := m.callee(call)
	if b == nil || b.name != name {
		return nil
	}
	byName := map[string]syntax.Expr{}
	for i, arg := range args {
		keyword, value := instrument.SplitArgument(arg)
		if p := b.paramIndex(i, keyword); p >= 0 {
			byName[b.params[p].name] = value
		}
	}
	return byName
}

func (m *module) getsOnlyData(call *syntax.CallExpr) bool {
	args := m.argumentsOf(call, "get")
	return args != nil && args["stat"] == nil
}

// createsByPath reports whether a call creates a znode as one would in kazoo, with flags and a path.
func (m *module) createsByPath(call *syntax.CallExpr) (found bool) {
	args := m.argumentsOf(call, "create")
	if args["name"] == nil || args["ephemeral"] == nil && args["sequence"] == nil {
		return false
	}
	syntax.Walk(args["name"], func(n syntax.Node) bool {
		e, _ := n.(syntax.Expr)
		text, _ := m.constantValue(e).(starlark.String)
		found = found || strings.Contains(string(text), "/") || variableKey(e) == "lock"
		return !found
	})
	return found
}

// ignoresExistingZnode reports whether n creates an ephemeral znode that all clients compete for, and the file has no
// way to notice that the znode already existed.
func (m *module) ignoresExistingZnode(n syntax.Node) bool {
	var value, target syntax.Expr
	switch n := n.(type) {
	case *syntax.ExprStmt:
		value = n.X
	case *syntax.AssignStmt:
		value, target = n.RHS, n.LHS
	}
	call, ok := value.(*syntax.CallExpr)
	if !ok {
		return false
	}
	args := m.argumentsOf(call, "create")
	ephemeral := isIdent(args["ephemeral"], "True") && args["sequence"] == nil || m.constantValue(args["mode"]) == znodeMode(zk.Ephemeral)
	return ephemeral && m.isSharedName(args["name"]) && !m.mayNoticeOwner(target)
}

// isSharedName reports whether e consists only of constants and my.lock.
func (m *module) isSharedName(e syntax.Expr) bool {
	if sum, ok := e.(*syntax.BinaryExpr); ok {
		return m.isSharedName(sum.X) && m.isSharedName(sum.Y)
	}
	return m.constantValue(e) != nil || variableKey(e) == "lock"
}

// mayNoticeOwner reports whether the file catches NodeExists, reads a znode's data or owner, uses the variable other than
// to delete a znode, or loads a file that might do so. The variable may be nil.
func (m *module) mayNoticeOwner(variable syntax.Expr) (found bool) {
	key := variableKey(variable)
	if variable != nil && key == nil { // the uses of a target such as a dict item cannot be followed
		return true
	}
	if m.mentionsField("ephemeralOwner") || m.hasLoad() {
		return true
	}
	syntax.Walk(m.tree, func(n syntax.Node) bool {
		e, _ := n.(syntax.Expr)
		if call, ok := n.(*syntax.CallExpr); ok && m.argumentsOf(call, "delete") != nil {
			return false
		}
		text, _ := m.constantValue(e).(starlark.String)
		b := m.builtinOf(e)
		namesNodeExists := canonicalErrorName(string(text)) == "NodeExists"
		usesVariable := key != nil && e != variable && variableKey(e) == key
		readsZnode := b != nil && slices.Contains([]string{"get", "watch_data"}, b.name)
		found = found || namesNodeExists || usesVariable || readsZnode
		return !found
	})
	return found
}
