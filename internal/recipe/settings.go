package recipe

import (
	"errors"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"

	"lockstep/internal/database"
	"lockstep/internal/text/mistake"
	"lockstep/internal/text/textfile"
)

// A setting is a top-level constant that configures a recipe.
type setting struct {
	name string
	// apply stores a valid value in the recipe and returns "". For any other value it describes the valid ones.
	apply func(*Recipe, starlark.Value) (expected string)
}

var settings = []setting{
	{"places", applyPermits},
	{"in_order", func(r *Recipe, v starlark.Value) string { return applyFlag(&r.InOrder, v) }},
	{"faulty", func(r *Recipe, v starlark.Value) string { return applyFlag(&r.Faulty, v) }},
	{"table", applyTable},
}

func applyPermits(r *Recipe, v starlark.Value) (expected string) {
	n, err := starlark.AsInt32(v)
	if err != nil || n <= 0 {
		return "a positive integer"
	}
	r.Permits = n
	r.setsPlaces = true
	return ""
}

func applyFlag(flag *bool, v starlark.Value) (expected string) {
	if !isBool(v) {
		return "True or False"
	}
	*flag = v == starlark.True
	return ""
}

func applyTable(r *Recipe, v starlark.Value) (expected string) {
	table, ok := v.(starlark.String)
	r.Table = string(table)
	if r.On != Database { // nothing uses the table, so the name is free for a variable
		return ""
	}
	if !ok {
		return "a string containing a table definition"
	}
	if _, err := database.New(r.Table); err != nil && !errors.Is(err, database.ErrUnavailable) {
		return "a supported table definition (" + err.Error() + ")"
	}
	return ""
}

// configure copies the module's settings to r, and validates them and the entry points.
func (m *module) configure(r *Recipe) error {
	if r.Title == "" {
		r.Title = textfile.TrimExt(m.File, recipeExt)
	}
	for _, s := range settings {
		if err := m.applySetting(r, s); err != nil {
			return errorList(err)
		}
	}
	m.checkModes(r)
	isLock := m.globals["acquire"] != nil || m.globals["release"] != nil || len(r.RunnableFuncs()) == 0
	if isLock {
		r.warnings = append(r.warnings, m.misspellingWarnings()...)
	}
	for _, p := range entryPoints {
		if m.globals[p.name] == nil && p.required && isLock {
			return errorList(m.missingEntryPoint(r, p.name))
		}
		if err := m.checkEntryPoint(r, p); err != nil {
			return errorList(err)
		}
	}
	return nil
}

// applySetting copies one setting to r, if the module assigns it. A collection that the recipe itself reads is an
// ordinary variable that happens to have a setting's name.
func (m *module) applySetting(r *Recipe, s setting) *mistake.Error {
	a := m.findAssignment(s.name)
	value := m.globals[s.name]
	if a == nil {
		if value != nil && s.name != "table" && s.apply(new(Recipe), value) == "" { // a missing table is an error elsewhere
			r.warnings = append(r.warnings, m.warningAt(m.findGlobal(s.name).NamePos, "warning.not-assigned", "name", s.name))
		}
		return nil
	}
	expected := s.apply(r, value)
	if expected == "" {
		return nil
	}
	if is[starlark.Iterable](value) && m.reads(a.LHS.(*syntax.Ident)) {
		r.warnings = append(r.warnings, m.warningAt(syntax.Start(a), "warning.not-setting", "name", s.name))
		return nil
	}
	return m.errorAt(syntax.Start(a.RHS), newDiagnostic("invalid value "+value.String()+" for "+s.name, expected))
}

// checkModes warns about a value of "modes" that Recipe.DeclaredModes ignores, unless the recipe itself reads it.
func (m *module) checkModes(r *Recipe) {
	a := m.findAssignment("modes")
	if a == nil || r.DeclaredModes() != nil || m.reads(a.LHS.(*syntax.Ident)) {
		return
	}
	if value := m.globals["modes"]; bool(value.Truth()) {
		r.warnings = append(r.warnings, m.warningAt(syntax.Start(a.RHS), "warning.modes"))
	}
}
