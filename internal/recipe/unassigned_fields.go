package recipe

import (
	"cmp"
	"slices"

	"go.starlark.net/syntax"

	"lockstep/internal/recipe/instrument"
	"lockstep/internal/text/mistake"
)

// recordFields adds the fields in an assignment target to m.fields. Only "my" has fields that can be assigned, so the
// name under which a function receives it does not matter.
func (m *module) recordFields(lhs syntax.Expr) {
	for _, target := range instrument.Targets(lhs) {
		if dot, ok := target.(*syntax.DotExpr); ok {
			m.fields[dot.Name.Name] = true
		}
	}
}

// unassignedFieldWarnings returns a warning for each read of a field of "my" that nothing assigns. Such a field is None,
// which a correct lock may rely on. The module must be the main file, which knows the fields of all others.
func (m *module) unassignedFieldWarnings() (all []*mistake.Error) {
	params := m.clientParameters()
	syntax.Walk(m.tree, func(n syntax.Node) bool {
		if dot, ok := n.(*syntax.DotExpr); ok && params[variableKey(dot.X)] && !m.fields[dot.Name.Name] {
			all = append(all, m.errorAt(dot.Name.NamePos, m.unassignedField(dot)))
		}
		return true
	})
	return all
}

// clientParameters returns the parameters that hold "my", by variableKey: that of each entry point, and any with
// that name. It omits those that their function assigns.
func (m *module) clientParameters() map[any]bool {
	params := map[any]bool{}
	assigned := findAssignments(m.tree)
	syntax.Walk(m.tree, func(n syntax.Node) bool {
		def, ok := n.(*syntax.DefStmt)
		if !ok {
			return true
		}
		isCalledByLock := isEntryPoint(def.Name.Name) && len(def.Params) == 1
		for _, param := range def.Params {
			holdsClient := isCalledByLock || isIdent(param, "my")
			if key := variableKey(param); key != nil && holdsClient && assigned[key] == nil {
				params[key] = true
			}
		}
		return true
	})
	return params
}

// unassignedField returns the warning for one read, with advice if there is any.
func (m *module) unassignedField(read *syntax.DotExpr) *diagnostic {
	receiver := instrument.Unparen(read.X).(*syntax.Ident).Name
	name := read.Name.Name
	found := messages.English().T("warning.unassigned", "name", receiver+"."+name)
	if hint := cmp.Or(m.assignmentHint(read), m.methodHint(read)); hint != "" {
		return diagnosticf("%s; %s", found, hint)
	}
	// my.mode is usually None too, so it would not repair a field such as my.node.
	candidates := slices.DeleteFunc(sortedKeys(m.fields), func(field string) bool { return field == "mode" })
	d := diagnosticf("%s", found)
	if near := mistake.Nearest(name, candidates); near != "" {
		d.suggestion = receiver + "." + near
	}
	return d
}

// assignmentHint returns advice if a statement looks like an attempt to assign the field, and otherwise "".
func (m *module) assignmentHint(read *syntax.DotExpr) (hint string) {
	name := read.Name.Name
	syntax.Walk(m.tree, func(n syntax.Node) bool {
		switch n := n.(type) {
		case *syntax.AssignStmt:
			if isIdent(n.LHS, name) && m.findAssignment(name) != n {
				hint = cmp.Or(hint, messages.English().T("error.local", "line", m.Line+int(n.OpPos.Line), "name", name))
			}
		case *syntax.ExprStmt:
			if e, ok := n.X.(*syntax.BinaryExpr); ok && e.Op == syntax.EQL && e.X == syntax.Expr(read) {
				hint = hintFor("error.compared")
			}
		}
		return true
	})
	return hint
}

// methodHint returns advice if the field is used like a part of a client library, as in my.create(…), my.zk.create(…) or
// my.session_id, and otherwise "".
func (m *module) methodHint(read *syntax.DotExpr) string {
	hint := m.hint(read.Name.Name)
	syntax.Walk(m.tree, func(n syntax.Node) bool {
		if call, ok := n.(*syntax.CallExpr); ok {
			method, ok := call.Fn.(*syntax.DotExpr)
			isThroughField := ok && (method == read || method.X == syntax.Expr(read))
			if isThroughField && is[*builtin](serviceBuiltins[m.service][method.Name.Name]) {
				hint = cmp.Or(hint, messages.English().T("receiver", "function", method.Name.Name))
			}
		}
		return true
	})
	return hint
}
