package recipe

import (
	"slices"

	"go.starlark.net/resolve"
	"go.starlark.net/starlark"
	"go.starlark.net/syntax"

	"lockstep/internal/record/recipelog"
	"lockstep/internal/text/mistake"
)

// entryPoint is a recipe function that a Lock calls by name.
type entryPoint struct {
	name     string
	required bool
}

var entryPoints = func() (points []entryPoint) {
	for _, name := range recipelog.EntryPoints {
		points = append(points, entryPoint{name: name, required: name == "acquire" || name == "release"})
	}
	return points
}()

func isEntryPoint(name string) bool { return slices.Contains(recipelog.EntryPoints, name) }

// acceptsOneArgument reports whether a function can be called with one positional argument.
func acceptsOneArgument(f *starlark.Function) bool {
	named := f.NumParams() // *args and **kwargs come last
	if f.HasVarargs() {
		named--
	}
	if f.HasKwargs() {
		named--
	}
	filled := min(1, named-f.NumKwonlyParams())
	for i := filled; i < named; i++ {
		if f.ParamDefault(i) == nil {
			return false
		}
	}
	return filled == 1 || f.HasVarargs()
}

// checkEntryPoint returns an error if the module defines an entry point that a Lock cannot call. If the entry point is
// optional and the recipe itself uses the name, it is a helper or a variable instead, which the Lock must not see.
func (m *module) checkEntryPoint(r *Recipe, p entryPoint) *mistake.Error {
	value := m.globals[p.name]
	fn, isFunction := value.(*starlark.Function)
	if value == nil || isFunction && acceptsOneArgument(fn) {
		return nil
	}
	definition := m.findGlobal(p.name)
	if !p.required && m.reads(definition) {
		delete(r.globals, p.name)
		r.warnings = append(r.warnings, m.warningAt(definition.NamePos, "warning.not-entry", "name", p.name))
		return nil
	}
	header := "def " + p.name + "(my)"
	if !isFunction {
		return m.errorAt(definition.NamePos, newDiagnostic(p.name+" is not a function", header))
	}
	return r.errorAt(fn.Position(), newDiagnostic(p.name+" must take exactly one parameter", header))
}

// findGlobal returns the identifier that defines or loads one of the module's globals.
func (m *module) findGlobal(name string) *syntax.Ident {
	globals := m.tree.Module.(*resolve.Module).Globals
	i := slices.IndexFunc(globals, func(b *resolve.Binding) bool { return b.First.Name == name })
	return globals[i].First
}

// missingEntryPoint returns the error for a required entry point that the module does not define.
func (m *module) missingEntryPoint(r *Recipe, name string) *mistake.Error {
	if nested := m.findNestedDef(name); nested != nil {
		return m.errorAt(nested.Def, diagnosticf("%s is defined inside another function; remove the indentation of its def", name))
	}
	if near, ok := m.globals[mistake.Nearest(name, m.globals.Keys())].(*starlark.Function); ok {
		d := diagnosticf("the recipe defines %s but not %s", near.Name(), name)
		d.suggestion = name
		return r.errorAt(near.Position(), d)
	}
	d := diagnosticf("missing function %s(my); a lock must define both acquire and release", name)
	return m.errorAt(syntax.MakePosition(nil, 1, 1), d)
}

// nestedEntryPointWarnings warns about each optional entry point that is indented into a function that does not use it.
// The lock runs without it, so nothing else would point out the mistake.
func (m *module) nestedEntryPointWarnings() (all []*mistake.Error) {
	for _, p := range entryPoints {
		if def := m.findNestedDef(p.name); def != nil && !p.required && !m.reads(def.Name) {
			all = append(all, m.warningAt(def.Def, "warning.nested", "name", p.name))
		}
	}
	return all
}

// findNestedDef returns a definition of the named function below the top level, or nil.
func (m *module) findNestedDef(name string) (found *syntax.DefStmt) {
	syntax.Walk(m.tree, func(n syntax.Node) bool {
		if def, ok := n.(*syntax.DefStmt); ok && def.Name.Name == name && def.Def.Col > 1 {
			found = def
		}
		return found == nil
	})
	return found
}
