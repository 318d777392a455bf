package recipe

import (
	"slices"
	"strings"

	"go.starlark.net/syntax"

	"lockstep/internal/recipe/slips"
	"lockstep/internal/text/mistake"
)

// asSlipsFile returns a checked module in the form that package slips takes.
func (m *module) asSlipsFile(isMain bool) slips.File {
	return slips.File{Tree: m.tree, Text: m.Text, IsZooKeeper: m.service == ZooKeeper, CoercesSQL: m.service == Database, IsAlone: isMain && !m.hasLoad()}
}

func (m *module) hasLoad() bool {
	return slices.ContainsFunc(m.tree.Stmts, func(s syntax.Stmt) bool {
		_, isLoad := s.(*syntax.LoadStmt)
		return isLoad
	})
}

// notes returns a warning for each slip in a checked module, unless its line has one of the given warnings, which say more.
func (m *module) notes(isMain bool, warnings []*mistake.Error) (all []*mistake.Error) {
	for _, n := range slips.Find(m.asSlipsFile(isMain)) {
		clauses := n.Clauses
		if n.Fix != "" {
			clauses = append(clauses, messages.English().T("edit.replace", "code", strings.TrimSpace(n.Fix)))
		}
		note := m.errorAt(n.At, diagnosticf("%s", strings.Join(clauses, "; ")))
		isOnLine := func(w *mistake.Error) bool { return w.Line == note.Line }
		if !slices.ContainsFunc(warnings, isOnLine) && !slices.ContainsFunc(all, isOnLine) {
			all = append(all, note)
		}
	}
	return all
}
