package board

import (
	"go.starlark.net/syntax"

	"lockstep/internal/i18n"
	"lockstep/scenarios"
)

// marks holds what a board says about the lines of the main file at every move.
type marks struct {
	notes     map[int][]string
	functions []lineRange // the top-level functions
	unused    []unusedLines
	fields    map[int][]string // those of "my" that a line sets
}

// A lineRange includes both of its ends.
type lineRange struct{ first, last int }

func (r lineRange) contains(line int) bool { return r.first <= line && line <= r.last }

// unusedLines are consecutive statements, or a whole function, that no client has run.
type unusedLines struct {
	lineRange
	isFunction bool
	isOrphan   bool // it is a function that nothing can call
}

// newMarks returns the marks of a plan's recipe. Without values, it cannot tell which lines ran.
func newMarks(p *scenarios.Plan, values *history) *marks {
	recipe := p.Recipe
	m := &marks{notes: map[int][]string{}, fields: map[int][]string{}}
	if len(recipe.Sources) == 0 {
		return m
	}
	main := recipe.Sources[0]
	for _, w := range recipe.Warnings() {
		if line := w.Line - main.Line; w.File == main.File {
			m.notes[line] = append(m.notes[line], i18n.Diagnostic(w.Message()))
		}
	}
	if values == nil {
		return m
	}
	tree, err := (&syntax.FileOptions{While: true}).Parse(main.File, main.Text, 0)
	if err != nil {
		return m
	}
	callable := callableNames(tree, p)
	for _, s := range tree.Stmts {
		def, ok := s.(*syntax.DefStmt)
		if !ok {
			continue
		}
		m.functions = append(m.functions, rangeOf(def))
		if callable[def.Name.Name] {
			m.findUnusedIn(def, values.ranLines)
		} else {
			m.unused = append(m.unused, unusedLines{lineRange: rangeOf(def), isFunction: true, isOrphan: true})
		}
	}
	m.findFieldAssignments(tree)
	return m
}

// findFieldAssignments records the lines that set a field. Only "my" has fields that can be set.
func (m *marks) findFieldAssignments(tree *syntax.File) {
	walk(tree, func(n syntax.Node) {
		if a, ok := n.(*syntax.AssignStmt); ok {
			line := rangeOf(a).first
			walk(a.LHS, func(target syntax.Node) {
				if field, ok := target.(*syntax.DotExpr); ok {
					m.fields[line] = append(m.fields[line], field.Name.Name)
				}
			})
		}
	})
}

func rangeOf(n syntax.Node) lineRange {
	start, end := n.Span()
	return lineRange{int(start.Line), int(end.Line)}
}

func hasRun(r lineRange, ran map[int]bool) bool {
	for n := r.first; n <= r.last; n++ {
		if ran[n] {
			return true
		}
	}
	return false
}

// findUnusedIn records the parts of a statement that have not run.
func (m *marks) findUnusedIn(s syntax.Stmt, ran map[int]bool) {
	switch s := s.(type) {
	case *syntax.DefStmt:
		if !hasRun(rangeOf(s), ran) {
			m.unused = append(m.unused, unusedLines{lineRange: rangeOf(s), isFunction: true})
			return
		}
		m.findUnused(s.Body, ran)
	case *syntax.ForStmt:
		m.findUnused(s.Body, ran)
	case *syntax.WhileStmt:
		m.findUnused(s.Body, ran)
	case *syntax.IfStmt:
		m.findUnused(s.True, ran)
		m.findUnused(s.False, ran)
	}
}

// findUnused records the parts of a block that have not run. Once a statement has not run, neither has the rest.
func (m *marks) findUnused(block []syntax.Stmt, ran map[int]bool) {
	for _, s := range block {
		if _, isDef := s.(*syntax.DefStmt); !isDef && !ran[rangeOf(s).first] {
			m.unused = append(m.unused, unusedLines{lineRange: lineRange{rangeOf(s).first, rangeOf(block[len(block)-1]).last}})
			return
		}
		m.findUnusedIn(s, ran)
	}
}

// functionAt returns the top-level function that contains a line, or an empty range.
func (m *marks) functionAt(line int) lineRange {
	for _, f := range m.functions {
		if f.contains(line) {
			return f
		}
	}
	return lineRange{1, 0}
}

// apply marks a line of the main file. A nil m marks nothing.
func (m *marks) apply(line *Line) {
	if m == nil {
		return
	}
	line.Notes = m.notes[line.Number]
	line.setsField = m.fields[line.Number] != nil
	for _, u := range m.unused {
		if !u.contains(line.Number) {
			continue
		}
		line.Unused = true
		switch {
		case line.Number > u.first:
		case u.isOrphan:
			line.Skip, line.isOrphan = valueText.T("never-called"), true
		case u.isFunction: // that this run did not need it says nothing about the code
		case u.first == u.last:
			line.Skip = valueText.T("never-ran")
		default:
			line.Skip = valueText.T("never-ran.lines", "first", u.first, "last", u.last)
		}
	}
}
