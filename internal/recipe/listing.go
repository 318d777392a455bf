package recipe

import (
	"slices"
	"strings"

	"go.starlark.net/syntax"

	"lockstep/internal/text/textfile"
)

// Line is one line of a recipe's listing.
type Line struct {
	File          string
	Number        int // 1-based; 0 for a heading that names the file
	Code, Comment string
}

// Listing returns the recipe's source for display, followed by the definitions that it uses from other files. Tabs are
// expanded. It returns nil for a recipe without source.
func (r *Recipe) Listing() []Line {
	listing := r.cache().listing.get(func() []Line {
		lines := r.rawListing()
		for i, l := range lines {
			lines[i].Code, lines[i].Comment = textfile.ExpandTabs(l.Code), textfile.ExpandTabs(l.Comment)
		}
		return lines
	})
	return slices.Clone(listing)
}

func (r *Recipe) rawListing() []Line {
	if len(r.Sources) == 0 {
		return nil
	}
	trees := r.parseFiles()
	used := map[string]map[string]bool{} // referenced top-level names, by file
	for _, s := range r.Sources {
		used[s.File] = map[string]bool{}
	}
	for _, stmt := range trees[r.Sources[0].File].Stmts {
		markUsed(trees, used, r.Sources[0].File, stmt)
	}
	var all []Line
	for i, s := range r.Sources {
		lines := splitLines(s, trees[s.File])
		if i > 0 {
			lines = usedLines(lines, trees[s.File].Stmts, used[s.File])
		}
		if len(lines) > 0 {
			all = append(append(all, Line{File: s.File, Comment: s.File}), lines...)
		}
	}
	return all
}

// Lines returns the number of lines in the listing that contain code.
func (r *Recipe) Lines() int {
	count := 0
	for _, l := range r.Listing() {
		if strings.TrimSpace(l.Code) != "" {
			count++
		}
	}
	return count
}

// definedName returns the name that a top-level statement defines, or "".
func definedName(s syntax.Stmt) string {
	switch s := s.(type) {
	case *syntax.DefStmt:
		return s.Name.Name
	case *syntax.AssignStmt:
		if id, ok := s.LHS.(*syntax.Ident); ok {
			return id.Name
		}
	}
	return ""
}

// markUsed records the top-level definitions that stmt refers to in the map used, which is keyed by file and name. It
// follows references recursively, including those into loaded files.
func markUsed(trees map[string]*syntax.File, used map[string]map[string]bool, file string, stmt syntax.Stmt) {
	syntax.Walk(stmt, func(n syntax.Node) bool {
		id, ok := n.(*syntax.Ident)
		if !ok || used[file][id.Name] {
			return true
		}
		for _, s := range trees[file].Stmts {
			if definedName(s) == id.Name {
				used[file][id.Name] = true
				markUsed(trees, used, file, s)
			}
			if l, ok := s.(*syntax.LoadStmt); ok {
				for i, to := range l.To {
					if other := l.ModuleName(); to.Name == id.Name && !used[other][l.From[i].Name] {
						markUsed(trees, used, other, &syntax.ExprStmt{X: l.From[i]})
					}
				}
			}
		}
		return true
	})
}

// splitLines returns the lines of a file, each split into code and comment. The file's docstring counts as a comment.
func splitLines(s Source, tree *syntax.File) []Line {
	var lines []Line
	for i, text := range strings.Split(strings.TrimRight(s.Text, "\n"), "\n") {
		lines = append(lines, Line{File: s.File, Number: i + 1, Code: text})
	}
	cut := func(at syntax.Position) {
		l := &lines[at.Line-1]
		code := []rune(l.Code)
		l.Code, l.Comment = string(code[:at.Col-1]), string(code[at.Col-1:])
	}
	syntax.Walk(tree, func(n syntax.Node) bool {
		if n == nil || n.Comments() == nil {
			return true
		}
		c := n.Comments()
		for _, comment := range slices.Concat(c.Before, c.Suffix, c.After) {
			cut(comment.Start)
		}
		return true
	})
	if titleOf(tree) != "" {
		start, end := tree.Stmts[0].Span()
		for i := start.Line; i <= end.Line; i++ {
			cut(syntax.MakePosition(nil, i, 1))
		}
	}
	return lines
}

// usedLines returns the lines of the top-level definitions that are marked as used.
func usedLines(lines []Line, stmts []syntax.Stmt, used map[string]bool) []Line {
	var kept []Line
	for i, s := range stmts {
		if !used[definedName(s)] {
			continue
		}
		first := int(syntax.Start(s).Line)
		end := len(lines)
		if i+1 < len(stmts) {
			end = int(syntax.Start(stmts[i+1]).Line) - 1
		}
		for ; end > first; end-- { // trailing comments belong to the next definition
			if l := lines[end-1]; l.Code != "" {
				break
			}
		}
		if len(kept) > 0 {
			kept = append(kept, Line{File: lines[0].File, Number: end + 1})
		}
		kept = append(kept, lines[first-1:end]...)
	}
	return kept
}
