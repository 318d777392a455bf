package recipe

import (
	"slices"

	"go.starlark.net/resolve"
	"go.starlark.net/starlark"
	"go.starlark.net/syntax"

	"lockstep/internal/recipe/instrument"
	"lockstep/internal/recipe/slips"
	"lockstep/internal/redis"
	"lockstep/internal/text/mistake"
)

// Warnings returns diagnostics for code that is valid but probably does not do what its author intended, such as code
// that behaves differently with a Python client, a "dialect" setting that is ignored, or a line without effect.
//
// The list ends with the unusable values that runs of the recipe have computed so far, such as a fencing token that is
// out of range. A run or a check can therefore extend it.
func (r *Recipe) Warnings() []*mistake.Error { return slices.Concat(r.warnings, r.valueLog.sorted()) }

// warningAt returns a warning with the message of the given key.
func (m *module) warningAt(at syntax.Position, key string, args ...any) *mistake.Error {
	return m.errorAt(at, diagnosticf("%s", messages.English().T(key, args...)))
}

// warnings returns the warnings for one file. It warns about bytes literals, about times in the wrong unit, about
// comparisons between a Redis reply and a constant that can never be equal, about kazoo's habits, and about stray
// slashes. The module must have been checked.
func (m *module) warnings() (all []*mistake.Error) {
	assigned := findAssignments(m.tree)
	syntax.Walk(m.tree, func(n syntax.Node) bool {
		switch n := n.(type) {
		case *syntax.Literal:
			if n.Token == syntax.BYTES {
				all = append(all, m.warningAt(n.TokenPos, "warning.bytes"))
			}
		case *syntax.CallExpr:
			all = append(all, m.unitWarnings(n, assigned)...)
			all = append(all, m.optionWarnings(n)...)
		case *syntax.BinaryExpr:
			if warning := m.comparisonWarning(n, assigned); warning != "" {
				all = append(all, m.errorAt(n.OpPos, diagnosticf("%s", warning)))
			}
		case *syntax.DefStmt:
			if n.Name.Name == "acquire" && returnsTrue(n) && mayReturnNone(n.Body) {
				all = append(all, m.warningAt(n.Name.NamePos, "warning.none"))
			}
			if m.misspellsGiveUp(n) {
				all = append(all, m.errorAt(n.Name.NamePos, diagnosticf("%s", messages.English().T("warning.give-up", "name", n.Name.Name))))
			}
		}
		if m.service == ZooKeeper {
			if key := m.kazooHabit(n, assigned); key != "" {
				all = append(all, m.warningAt(syntax.Start(n), key))
			}
		}
		return true
	})
	if m.service == ZooKeeper {
		all = append(all, m.slashWarnings(assigned)...)
	}
	return all
}

// misspellsGiveUp reports whether def has nearly the name of give_up, and the file neither uses it nor has a give_up.
// The function is optional, so nothing else would point out the mistake.
func (m *module) misspellsGiveUp(def *syntax.DefStmt) bool {
	const hook = "give_up"
	if mistake.Nearest(def.Name.Name, []string{hook}) == "" {
		return false
	}
	intended := false
	syntax.Walk(m.tree, func(n syntax.Node) bool {
		if id, ok := n.(*syntax.Ident); ok && (id.Name == hook || id.Name == def.Name.Name && id != def.Name) {
			intended = true
		}
		return !intended
	})
	return !intended
}

// assignments maps each variable, and each field of "my", to the expressions that are assigned to it. A nil expression
// stands for an unknown value.
type assignments map[any][]syntax.Expr

// variableKey returns the key of e in [assignments], or nil if e is neither a variable nor a field of "my".
func variableKey(e syntax.Expr) any {
	switch e := e.(type) {
	case *syntax.Ident:
		if b, ok := e.Binding.(*resolve.Binding); ok && b.First != nil {
			return b.First
		}
	case *syntax.DotExpr:
		if isIdent(e.X, "my") {
			return e.Name.Name
		}
	}
	return nil
}

func findAssignments(tree *syntax.File) assignments {
	all := assignments{}
	add := func(lhs, value syntax.Expr) {
		for _, target := range instrument.Targets(lhs) {
			if target != lhs {
				value = nil
			}
			if key := variableKey(target); key != nil {
				all[key] = append(all[key], value)
			}
		}
	}
	syntax.Walk(tree, func(n syntax.Node) bool {
		switch n := n.(type) {
		case *syntax.ForStmt:
			add(n.Vars, nil)
		case *syntax.AssignStmt:
			if n.Op == syntax.EQ {
				add(n.LHS, n.RHS)
			} else {
				add(n.LHS, nil)
			}
		}
		return true
	})
	return all
}

// sources returns the expressions that may give e its value: those assigned to it, or else e itself.
func (a assignments) sources(e syntax.Expr) []syntax.Expr {
	e = instrument.Unparen(e)
	if values := a[variableKey(e)]; values != nil {
		return values
	}
	return []syntax.Expr{e}
}

// sourceCalls returns the calls that may give e its value. It returns nil if e has other sources than calls and
// constants, such as an initial None.
func (m *module) sourceCalls(e syntax.Expr, assigned assignments) (calls []*syntax.CallExpr) {
	for _, source := range assigned.sources(e) {
		if call, ok := source.(*syntax.CallExpr); ok {
			calls = append(calls, call)
		} else if m.constantValue(source) == nil {
			return nil
		}
	}
	return calls
}

// comparisonWarning returns a warning if e compares a constant with Redis replies that never equal it, and otherwise "".
func (m *module) comparisonWarning(e *syntax.BinaryExpr, assigned assignments) (warning string) {
	result, constant := e.X, m.constantValue(e.Y)
	if constant == nil {
		result, constant = e.Y, m.constantValue(e.X)
	}
	if e.Op != syntax.EQL && e.Op != syntax.NEQ || constant == nil {
		return ""
	}
	for _, call := range m.sourceCalls(result, assigned) {
		if warning = m.redisMismatch(call, constant); warning == "" {
			break
		}
	}
	return warning
}

// returnsTrue reports whether a function has the statement "return True".
func returnsTrue(def *syntax.DefStmt) bool {
	return slices.ContainsFunc(slips.Returns(def.Body), func(r *syntax.ReturnStmt) bool { return isIdent(r.Result, "True") })
}

// mayReturnNone reports whether a function's body returns None or may end without a return statement.
func mayReturnNone(body []syntax.Stmt) bool {
	returnsNone := func(r *syntax.ReturnStmt) bool { return r.Result == nil || isIdent(r.Result, "None") }
	return slips.MayComplete(body) || slices.ContainsFunc(slips.Returns(body), returnsNone)
}

// redisMismatch checks a comparison between the result of a Redis command and a constant. If one is a boolean and the
// other is not, they can never be equal, and redisMismatch returns a warning. Otherwise it returns "".
func (m *module) redisMismatch(call *syntax.CallExpr, constant starlark.Value) string {
	if slices.ContainsFunc(call.Args, instrument.IsSpread) {
		return ""
	}
	b, args := m.builtinOf(call.Fn), call.Args
	if b != nil && (b.name == "retry" || b.name == "attempt") {
		b, args = m.builtinOf(args[0]), args[1:]
	}
	if b == nil || b != serviceBuiltins[Redis][b.name] {
		return ""
	}
	command := findRedisCommand(b.name)
	if command == nil {
		return ""
	}
	argv := []string{b.name} // decoders inspect only the argument count and the options
	for i, a := range args {
		name, _ := instrument.SplitArgument(a)
		if p := b.paramIndex(i, name); p >= 0 && b.params[p].name == "get" {
			return "" // the result type depends on the "get" argument
		} else if p >= 0 {
			argv = append(argv, "")
		}
	}
	switch boolean := isBool(command.decode(argv, redis.Number(1))); {
	case boolean && (isStringOrNumber(constant) || constant == starlark.None):
		return messages.English().T("warning.boolean", "function", b.name, "value", describeValue(constant))
	case !boolean && isBool(constant):
		return messages.English().T("warning.not-boolean", "function", b.name, "value", describeValue(constant))
	}
	return ""
}
