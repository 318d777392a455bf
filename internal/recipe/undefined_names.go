package recipe

import (
	"cmp"
	"errors"
	"regexp"
	"slices"
	"strings"

	"go.starlark.net/resolve"
	"go.starlark.net/syntax"

	"lockstep/internal/text/mistake"
)

// resolveErrors converts the resolver's errors into diagnostics. Spelling suggestions are taken from names.
func (m *module) resolveErrors(err error, names []string) mistake.Errors {
	list, ok := errors.AsType[resolve.ErrorList](err)
	if !ok {
		return mistake.Errors{m.errorAt(syntax.MakePosition(nil, 1, 1), err)}
	}
	var all mistake.Errors
	for _, e := range list {
		name, undefined := strings.CutPrefix(e.Msg, "undefined: ")
		name, _, _ = strings.Cut(name, " ")
		if !undefined {
			all = append(all, m.errorAt(e.Pos, interpreterDiagnostic(e.Msg)))
			continue
		}
		all = append(all, m.errorAt(e.Pos, m.undefinedName(name, e.Pos, names)))
	}
	return all
}

// definedNames returns the sorted names of the built-ins and of the module's variables, for spelling suggestions.
func (m *module) definedNames() []string {
	names := append(sortedKeys(serviceBuiltins[m.service]), "None", "True", "False")
	names = append(names, sortedKeys(guards)...)
	syntax.Walk(m.tree, func(n syntax.Node) bool {
		if id, ok := n.(*syntax.Ident); ok && id.Binding != nil && id.Binding.(*resolve.Binding).Scope != resolve.Undefined {
			names = append(names, id.Name)
		}
		return true
	})
	slices.Sort(names)
	return slices.Compact(names)
}

// hint returns advice for a name that comes from a client library of the module's service, or "" if there is none.
func (m *module) hint(name string) string {
	return hintFor(serviceKeywords[m.service] + ".name." + name)
}

// nearestMode returns the mode that a name such as EPHERMAL or SEQUENTIAL_EPHEMERAL is meant to be, or "".
func nearestMode(name string) string {
	name, suffix := strings.ToUpper(name), ""
	if strings.Contains(name, "SEQ") {
		suffix = "_SEQUENTIAL"
	}
	for _, mode := range []string{"EPHEMERAL", "PERSISTENT"} {
		if strings.Contains(name, mode[:4]) {
			return mode + suffix
		}
	}
	return ""
}

// sequentialHint is the key of the advice for code that treats "sequential" as a flag.
const sequentialHint = "zookeeper.argument.create.sequential"

// sequentialFlag matches the names of that flag in the ZooKeeper paper and in the C and Go clients.
var sequentialFlag = regexp.MustCompile(`^(ZOO_|Flag)?(SEQ|SEQUEN[A-Z]+|Sequence|[Ss]equential)$`)

// undefinedName returns the diagnostic for an undefined name. The diagnostic gives advice if there is any, or suggests
// a similar name from the given list.
func (m *module) undefinedName(name string, at syntax.Position, names []string) *diagnostic {
	if f := unknownRedisName(m.service, name); f != nil {
		return f
	}
	if hint := cmp.Or(m.clientHint(name, at), m.hint(name), hintFor("name."+name)); hint != "" {
		return diagnosticf("undefined: %s; %s", name, hint)
	}
	if slices.Contains(catchableErrors[m.service], canonicalErrorName(name)) {
		return diagnosticf("undefined: %s; %s", name, messages.English().T("error.unquoted", "name", name))
	}
	for service, builtins := range serviceBuiltins {
		if builtins[name] != nil {
			return diagnosticf("undefined: %s; this built-in requires service = %q, but the recipe uses %v", name, serviceKeywords[service], m.service)
		}
	}
	if m.fields[name] && !slices.Contains(names, name) {
		return diagnosticf("undefined: %s; %s", name, messages.English().T("error.field", "name", name))
	}
	if slices.Contains(names, name) {
		return diagnosticf("undefined: %s; %s", name, m.scopeHint(name, at))
	}
	if hint := m.hint(snakeCase(name)); hint != "" && !slices.Contains(names, snakeCase(name)) {
		return diagnosticf("undefined: %s; %s", name, hint)
	}
	d := diagnosticf("undefined: %s", name)
	d.suggestion = m.listedName(mistake.Nearest(name, names))
	if d.suggestion == "" && m.service == ZooKeeper {
		d.suggestion = nearestMode(name)
	}
	if d.suggestion == "" && m.service == ZooKeeper && sequentialFlag.MatchString(name) {
		return diagnosticf("undefined: %s; %s", name, hintFor(sequentialHint))
	}
	isWeakSuggestion := d.suggestion == "" || len(name) <= 2 || predeclared[m.service].Has(d.suggestion)
	if hint := m.receiverHint(name); hint != "" && isWeakSuggestion {
		return diagnosticf("undefined: %s; %s", name, hint)
	}
	return d
}

// listedName returns the name under which the editor's list of functions has a built-in. Any other name stays as it is.
func (m *module) listedName(name string) string {
	if name == "get_children" && m.service == ZooKeeper {
		return "children"
	}
	return name
}

// wordBoundary matches the last letter of a word in a name such as getData, and the first of the next.
var wordBoundary = regexp.MustCompile(`([a-z])([A-Z])`)

// snakeCase respells a name from Java, such as getData, as Python would have it.
func snakeCase(name string) string {
	return wordBoundary.ReplaceAllStringFunc(name, func(pair string) string { return pair[:1] + "_" + strings.ToLower(pair[1:]) })
}

// receiverHint returns advice for a name that is used like the client object of a library, as zk is in "zk.create". It
// returns "" if there is no advice.
func (m *module) receiverHint(name string) (hint string) {
	syntax.Walk(m.tree, func(n syntax.Node) bool {
		if dot, ok := n.(*syntax.DotExpr); ok && hint == "" && isIdent(dot.X, name) {
			method := dot.Name.Name
			if hint = m.hint(method); hint == "" && is[*builtin](serviceBuiltins[m.service][method]) {
				hint = messages.English().T("receiver", "function", method)
			}
		}
		return true
	})
	return hint
}

// scopeHint returns advice for a name that the file defines, but not where it is used.
func (m *module) scopeHint(name string, at syntax.Position) string {
	def := m.functionAt(at)
	if def == nil {
		return hintFor("error.scope")
	}
	args := []any{"name", name, "function", def.Name.Name}
	if isEntryPoint(def.Name.Name) { // Lockstep calls it, so it cannot get another argument
		return messages.English().T("error.scope.entry", args...)
	}
	return messages.English().T("error.scope.helper", args...)
}

// clientHint returns advice for a use of "my" or "self" in a function that has no such parameter. It returns "" for any
// other name, and outside a function.
func (m *module) clientHint(name string, at syntax.Position) string {
	def := m.functionAt(at)
	meansClient := name == "my" || name == "self" || name == "this"
	if def == nil || !meansClient {
		return ""
	}
	if !isEntryPoint(def.Name.Name) {
		if slices.ContainsFunc(def.Params, func(p syntax.Expr) bool { return isIdent(p, "my") }) {
			return hintFor("name.self")
		}
		return messages.English().T("error.pass", "name", name, "function", def.Name.Name)
	}
	if len(def.Params) == 0 {
		header := "def " + def.Name.Name + "(" + name + "):"
		return messages.English().T("error.no-parameter", "function", def.Name.Name, "line", m.Line+int(def.Def.Line), "code", header)
	}
	if param, ok := def.Params[0].(*syntax.Ident); ok {
		return messages.English().T("error.parameter", "name", param.Name, "function", def.Name.Name)
	}
	return ""
}

// functionAt returns the top-level function that contains a position, or nil.
func (m *module) functionAt(at syntax.Position) *syntax.DefStmt {
	for _, s := range m.tree.Stmts {
		if def, ok := s.(*syntax.DefStmt); ok && def.Def.Line <= at.Line && at.Line <= syntax.End(def).Line {
			return def
		}
	}
	return nil
}
