package recipe

import (
	"slices"
	"strings"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"

	"lockstep/internal/text/mistake"
)

// Lockstep finds settings and optional entry points by name. A recipe that misspells one still runs, but without it.

// A specialName is a global that a recipe may define for Lockstep.
type specialName struct {
	name     string
	synonyms []string // in lower case, without underscores
	accepts  func(starlark.Value) bool
	warning  string // message key
}

var specialNames = []specialName{
	{"in_order", []string{"fifo", "isfifo", "fair", "isfair", "fairness", "ordered"}, isFlagLike, "warning.setting"},
	{"places", []string{"permits", "slots", "capacity", "maxholders", "maxleases"}, isCount, "warning.setting"},
	{"faulty", nil, isFlagLike, "warning.setting"},
	{"modes", nil, is[starlark.Iterable], "warning.setting"},
	{"service", []string{"backend", "server"}, isServiceKeyword, "warning.setting"},
	{dialectName, nil, is[starlark.String], "warning.setting"},
	{"start", nil, canBeEntryPoint, "warning.entry-point"},
	{"holds", nil, canBeEntryPoint, "warning.entry-point"},
	{"share", nil, canBeEntryPoint, "warning.entry-point"},
}

func isFlagLike(v starlark.Value) bool { return isBool(v) || v == starlark.MakeInt(1) }

func isServiceKeyword(v starlark.Value) bool {
	return is[starlark.String](v) && slices.Contains(serviceKeywords, textOf(v))
}

func canBeEntryPoint(v starlark.Value) bool {
	f, ok := v.(*starlark.Function)
	return ok && acceptsOneArgument(f)
}

func (s specialName) resembles(name string) bool {
	plain := strings.ToLower(strings.ReplaceAll(name, "_", ""))
	return slices.Contains(s.synonyms, plain) || mistake.Nearest(strings.ReplaceAll(s.name, "_", ""), []string{plain}) != ""
}

// findSuspects returns the unused globals that resemble a special name. It must run before the module is linked, which
// removes the reads of constants.
func (m *module) findSuspects() (suspects []*syntax.Ident) {
	for _, stmt := range m.tree.Stmts {
		id := definedIdent(stmt)
		isResembled := func(s specialName) bool { return id.Name != s.name && s.resembles(id.Name) }
		if id != nil && slices.ContainsFunc(specialNames, isResembled) && !m.reads(id) {
			suspects = append(suspects, id)
		}
	}
	return suspects
}

// misspellingWarnings warns about each unused global whose name and value suggest a special name that the module lacks.
func (m *module) misspellingWarnings() (all []*mistake.Error) {
	for _, id := range m.suspects {
		for _, s := range specialNames {
			if !m.globals.Has(s.name) && s.accepts(m.globals[id.Name]) && s.resembles(id.Name) {
				all = append(all, m.warningAt(id.NamePos, s.warning, "name", id.Name, "other", s.name))
			}
		}
	}
	return all
}

// definedIdent returns the only name that a statement assigns or defines, or nil.
func definedIdent(stmt syntax.Stmt) (id *syntax.Ident) {
	switch stmt := stmt.(type) {
	case *syntax.AssignStmt:
		id, _ = stmt.LHS.(*syntax.Ident)
	case *syntax.DefStmt:
		id = stmt.Name
	}
	return id
}
