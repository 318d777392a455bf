package recipe

import (
	"strings"

	"go.starlark.net/syntax"

	"lockstep/internal/text/mistake"
	"lockstep/internal/text/textfile"
)

// Starlark accepts any mix of tabs and spaces, and takes a tab for eight columns. Most editors show four, so a statement
// can belong to a different block than it appears to.

var errMixedIndent = diagnosticf("inconsistent use of tabs and spaces in indentation; use only one of them")

// checkIndentation returns an error if the file is a different valid program when a tab is four columns wide, because
// Lockstep cannot tell which of the two its author meant.
func (s Source) checkIndentation(tree *syntax.File) *mistake.Error {
	if !strings.Contains(s.Text, "\t") {
		return nil
	}
	other, err := fileOptions.Parse(s.File, textfile.ExpandTabs(s.Text), 0)
	if err != nil {
		return nil
	}
	otherNesting := nestingOf(other)
	for i, stmt := range nestingOf(tree) {
		if !stmt.isPlacedLike(otherNesting[i]) {
			return s.errorAt(stmt.at, errMixedIndent)
		}
	}
	return nil
}

// nestedStmt gives a statement's place in the structure of its file.
type nestedStmt struct {
	at       syntax.Position
	depth    int
	elseLine int32 // line of its else clause, or 0
}

func (a nestedStmt) isPlacedLike(b nestedStmt) bool {
	return a.depth == b.depth && a.elseLine == b.elseLine
}

// nestingOf lists the statements of a file in order.
func nestingOf(tree *syntax.File) (all []nestedStmt) {
	depth := 0
	syntax.Walk(tree, func(n syntax.Node) bool {
		if n == nil { // the walk leaves a node
			depth--
			return true
		}
		depth++
		if _, ok := n.(syntax.Stmt); ok {
			stmt := nestedStmt{at: syntax.Start(n), depth: depth}
			if branch, ok := n.(*syntax.IfStmt); ok {
				stmt.elseLine = branch.ElsePos.Line
			}
			all = append(all, stmt)
		}
		return true
	})
	return all
}

// indentationWarnings warns about the first statement whose indentation, relative to the previous statement, depends on
// the tab width.
func (s Source) indentationWarnings(tree *syntax.File) []*mistake.Error {
	lines := strings.Split(s.Text, "\n")
	previous := ""
	for _, stmt := range nestingOf(tree) {
		line := lines[stmt.at.Line-1]
		if mixedIndent(previous, line) {
			return []*mistake.Error{s.errorAt(stmt.at, diagnosticf("%s", hintFor("warning.tabs")))}
		}
		previous = line
	}
	return nil
}

// mixedIndent reports whether the relative indentation of two lines depends on the tab width.
func mixedIndent(a, b string) bool {
	a, b = indentOf(a), indentOf(b)
	return !strings.HasPrefix(a, b) && !strings.HasPrefix(b, a)
}

func indentOf(line string) string { return line[:len(line)-len(strings.TrimLeft(line, " \t"))] }

// dedent removes the indentation that all lines of code share, as in a recipe that was copied from a document.
// Positions in errors still refer to the original text.
func (s Source) dedent() Source {
	lines, margin := strings.Split(s.Text, "\n"), ""
	for _, line := range lines {
		if code := strings.TrimLeft(line, " \t"); code == "" || code[0] == '#' {
			continue
		}
		if margin == "" {
			margin = indentOf(line)
		}
		if margin == "" || !strings.HasPrefix(line, margin) {
			return s
		}
	}
	for i, line := range lines {
		lines[i] = line[min(len(margin), len(indentOf(line))):]
	}
	s.Text, s.Indent = strings.Join(lines, "\n"), s.Indent+len(margin)
	return s
}
