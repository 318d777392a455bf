package slips

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"go.starlark.net/resolve"
	"go.starlark.net/syntax"

	"lockstep/internal/recipe/instrument"
	"lockstep/internal/text/mistake"
)

// fenceField is the one field of "my" that Lockstep itself reads.
const fenceField = "fence"

// computingFunctions lists the built-ins that only compute their result.
var computingFunctions = []string{"by_number", "sorted", "reversed", "list", "int", "str", "len", "min", "max", "unique"}

// checkDiscarded notes an expression statement whose only purpose can be its value.
func (c *checker) checkDiscarded(e syntax.Expr) {
	switch e := instrument.Unparen(e).(type) {
	case *syntax.Ident:
		if c.kindsOf(e) == function {
			c.checkCalled(e)
			return
		}
	case *syntax.BinaryExpr:
		if e.Op == syntax.AND || e.Op == syntax.OR { // it decides whether its right side runs
			return
		}
		if e.Op == syntax.EQL && c.of(e.X) != nil {
			c.note(e.OpPos, "", messages.English().T("note.discarded.comparison"))
			return
		}
	case *syntax.CallExpr:
		if name := c.computingCallee(e); name != "" {
			c.note(syntax.Start(e), "", messages.English().T("note.discarded.result", "function", name))
		}
		return
	case *syntax.DotExpr, *syntax.IndexExpr, *syntax.SliceExpr:
	default: // a string is a comment, and a comprehension is a loop
		return
	}
	if instrument.HasCall(e) { // which may well have an effect
		c.note(syntax.Start(e), "", messages.English().T("note.discarded.value"))
		return
	}
	c.note(syntax.Start(e), "", messages.English().T("note.discarded"))
}

// computingCallee returns the name of the function or method of a call, if it only computes its result.
func (c *checker) computingCallee(call *syntax.CallExpr) string {
	if name := builtinName(call.Fn); slices.Contains(computingFunctions, name) {
		return name
	}
	// A call of index fails if the name is missing, which a recipe may use as a check.
	if name := c.methodName(call.Fn); methodResults[name] != 0 && name != "index" {
		return name
	}
	return ""
}

// dataOperands returns the expressions that a node tests, converts or takes apart, which makes no sense for a function.
func (c *checker) dataOperands(n syntax.Node) []syntax.Expr {
	switch n := n.(type) {
	case *syntax.ForStmt:
		return []syntax.Expr{n.X}
	case *syntax.ForClause:
		return []syntax.Expr{n.X}
	case *syntax.IndexExpr:
		return []syntax.Expr{n.X}
	case *syntax.SliceExpr:
		return []syntax.Expr{n.X}
	case *syntax.BinaryExpr:
		if slices.Contains([]syntax.Token{syntax.PLUS, syntax.MINUS, syntax.PERCENT, syntax.IN, syntax.NOT_IN}, n.Op) {
			return []syntax.Expr{n.X, n.Y}
		}
	case *syntax.CallExpr:
		if slices.Contains(computingFunctions, builtinName(n.Fn)) {
			return n.Args[:min(1, len(n.Args))] // the second may be the key of a sort
		}
		if c.methodName(n.Fn) == "format" {
			return n.Args
		}
	}
	return testsOf(n)
}

// argumentless lists the built-ins that are normally called without arguments.
var argumentless = []string{"unique", "children", "get_children", "sync", "session_id", "clock", "wall_clock"}

// checkCalled notes the name of a function in a place that needs its result or its effect.
func (c *checker) checkCalled(e syntax.Expr) {
	id, ok := instrument.Unparen(e).(*syntax.Ident)
	if !ok || builtinName(id) == "" && c.functionOf(id) == nil || c.kindsOf(id) != function {
		return
	}
	fix := ""
	if args, known := c.obviousArguments(id); known {
		fix = c.replace(id, id.Name+"("+args+")")
	}
	c.note(id.NamePos, fix, messages.English().T("note.uncalled", "function", id.Name))
}

// obviousArguments returns the only arguments with which the current function could call the named one: none, or "my".
func (c *checker) obviousArguments(id *syntax.Ident) (args string, known bool) {
	def := c.functionOf(id)
	switch {
	case def == nil:
		return "", slices.Contains(argumentless, id.Name)
	case def == c.function: // recursion is an error
		return "", false
	case len(def.Params) == 1:
		return "my", isNamed(def.Params[0], "my") && slices.ContainsFunc(c.function.Params, func(p syntax.Expr) bool { return isNamed(p, "my") })
	}
	return "", len(def.Params) == 0
}

func isNamed(e syntax.Expr, name string) bool {
	id, ok := e.(*syntax.Ident)
	return ok && id.Name == name
}

// calleeIndexes holds the position of the function among the arguments of the built-ins that call one.
var calleeIndexes = map[string]int{"attempt": 0, "retry": 0, "surely": 0, "background": 0, "catch": 1}

// checkCallee notes a call such as retry(f(x)), which passes the result of f instead of f.
func (c *checker) checkCallee(outer *syntax.CallExpr) {
	i, takesFunction := calleeIndexes[builtinName(outer.Fn)]
	if !takesFunction || i >= len(outer.Args) {
		return
	}
	inner, isCall := outer.Args[i].(*syntax.CallExpr)
	if !isCall || c.kindsOf(inner)&function != 0 || c.source(inner.Fn) == "" {
		return
	}
	parts := []string{c.source(inner.Fn)}
	for _, arg := range inner.Args {
		parts = append(parts, c.source(arg))
	}
	fix := ""
	if i == len(outer.Args)-1 { // otherwise the order of the arguments is in doubt
		fix = c.replace(inner, strings.Join(parts, ", "))
	}
	c.note(syntax.Start(inner), fix, messages.English().T("note.called", "function", builtinName(outer.Fn), "value", parts[0]))
}

// checkRead notes an assignment to a local variable or a field that nothing reads.
func (c *checker) checkRead(a *syntax.AssignStmt) {
	if v := c.of(a.LHS); v == nil || v.isRead || v.values == nil || v.values[0] != a.RHS {
		return
	}
	switch target := a.LHS.(type) {
	case *syntax.Ident:
		c.noteUnreadLocal(target, a.RHS)
	case *syntax.DotExpr:
		if isNamed(target.X, "my") { // the note could not name a field of any other value
			c.noteUnreadField(target)
		}
	}
}

func (c *checker) noteUnreadLocal(id *syntax.Ident, value syntax.Expr) {
	if scopeOf(id) != resolve.Local || strings.HasPrefix(id.Name, "_") {
		return
	}
	fact := messages.English().T("note.unread.local", "name", id.Name)
	call, isCall := instrument.Unparen(value).(*syntax.CallExpr)
	switch field := c.fields[id.Name]; {
	case id.Name == fenceField && !field.isAssigned(), field != nil && field.isRead && field.isAssigned():
		c.note(id.NamePos, "", fact, messages.English().T("note.field", "name", id.Name))
	case !isCall || c.computingCallee(call) != "": // otherwise the statement is there for the call's effect
		c.note(id.NamePos, "", fact, c.fenceAdvice(id.Name))
	}
}

func (c *checker) noteUnreadField(dot *syntax.DotExpr) {
	name := dot.Name.Name
	if name == fenceField || !c.IsAlone || !c.isLock() { // other recipes may store a result only to show it
		return
	}
	fact := messages.English().T("note.unread.field", "name", name)
	others := slices.DeleteFunc(slices.Sorted(maps.Keys(c.fields)), func(other string) bool {
		return other == name || !c.fields[other].isAssigned()
	})
	if near := mistake.Nearest(name, others); near != "" {
		fact += mistake.DidYouMean("my." + near)
	}
	c.note(dot.Name.NamePos, "", fact, c.fenceAdvice(name))
}

func (c *checker) isLock() bool {
	return slices.ContainsFunc(c.Tree.Stmts, func(s syntax.Stmt) bool {
		def, ok := s.(*syntax.DefStmt)
		return ok && def.Name.Name == "acquire"
	})
}

var tokenName = regexp.MustCompile(`(?i)fenc|token`)

// fenceAdvice returns a clause that says where a fencing token belongs, if the name suggests one and the file stores
// none. Outside ZooKeeper, a token is usually the value that identifies the lock's owner.
func (c *checker) fenceAdvice(name string) string {
	if !c.IsZooKeeper || !tokenName.MatchString(name) || c.fields[fenceField].isAssigned() {
		return ""
	}
	return messages.English().T("note.fence")
}
