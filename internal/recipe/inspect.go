package recipe

import (
	"slices"
	"strings"

	"go.starlark.net/resolve"
	"go.starlark.net/syntax"

	"lockstep/trace"
)

// MayUseTTL reports whether the recipe may create a TTL znode.
func (r *Recipe) MayUseTTL() bool { return r.Mentions("ttl", "**") }

// MayReadTimestamps reports whether the recipe may read the wall clock or the times of a znode.
func (r *Recipe) MayReadTimestamps() bool { return r.Mentions("wall_clock", ".ctime", ".mtime") }

// MayCountTries reports whether a loop of the recipe may count its rounds, and so act differently after many of them.
func (r *Recipe) MayCountTries() bool {
	found := r.Mentions("range")
	r.walk(func(n syntax.Node) {
		if loop, ok := n.(*syntax.WhileStmt); ok && slices.ContainsFunc(loop.Body, updatesCounter) {
			found = true
		}
	})
	return found
}

// updatesCounter reports whether a statement contains an assignment such as "n += 1" or "n = n + 1".
func updatesCounter(s syntax.Stmt) bool {
	switch s := s.(type) {
	case *syntax.IfStmt:
		return slices.ContainsFunc(slices.Concat(s.True, s.False), updatesCounter)
	case *syntax.AssignStmt:
		sum, isSum := s.RHS.(*syntax.BinaryExpr)
		if s.Op != syntax.EQ || !isSum {
			return s.Op != syntax.EQ
		}
		step, isLiteral := sum.Y.(*syntax.Literal)
		return isLiteral && step.Token == syntax.INT
	}
	return false
}

// Mentions reports whether the recipe's source may use any of the given names. A name is an identifier such as
// "unique", a binary operator, a field such as ".czxid", or "**" for keyword arguments that the source does not name.
func (r *Recipe) Mentions(names ...string) bool {
	names = append([]string{"getattr"}, names...) // getattr can read any field without naming it
	found := false
	r.walk(func(n syntax.Node) {
		switch n := n.(type) {
		case *syntax.Ident:
			found = found || slices.Contains(names, n.Name)
		case *syntax.BinaryExpr:
			found = found || slices.Contains(names, n.Op.String())
		case *syntax.UnaryExpr:
			if n.Op == syntax.STARSTAR {
				found = found || slices.Contains(names, n.Op.String())
			}
		case *syntax.DotExpr:
			found = found || slices.Contains(names, "."+n.Name.Name)
		}
	})
	return found
}

// Uses returns the first position at which the recipe refers to the named built-in, and reports whether there is one. A
// variable or field of the same name does not count. A name such as ".ctime" stands for that field of any value.
func (r *Recipe) Uses(builtin string) (at trace.SourcePos, found bool) {
	r.walk(func(n syntax.Node) {
		if dot, ok := n.(*syntax.DotExpr); ok && "."+dot.Name.Name == builtin && !found {
			at, found = trace.SourcePos{File: dot.Dot.Filename(), Line: dot.Dot.Line}, true
		}
		if id, ok := n.(*syntax.Ident); ok && id.Name == builtin && !found {
			if b, ok := id.Binding.(*resolve.Binding); ok && b.Scope == resolve.Predeclared {
				at, found = trace.SourcePos{File: id.NamePos.Filename(), Line: id.NamePos.Line}, true
			}
		}
	})
	return at, found
}

// FailsWith reports whether an error message may come from a call of "fail" in the recipe. It compares the start of the
// message with the string constants in each such call.
func (r *Recipe) FailsWith(message string) (found bool) {
	r.walk(func(n syntax.Node) {
		if call, ok := n.(*syntax.CallExpr); ok && isIdent(call.Fn, "fail") {
			found = found || slices.ContainsFunc(r.stringConstants(call), func(text string) bool {
				prefix, _, _ := strings.Cut(text, "%")
				return strings.HasPrefix(message, prefix)
			})
		}
	})
	return found
}

// walk calls visit for each syntax node in the recipe's files.
func (r *Recipe) walk(visit func(syntax.Node)) {
	for _, file := range r.syntaxTrees() {
		syntax.Walk(file, func(n syntax.Node) bool {
			visit(n)
			return true
		})
	}
}

// syntaxTrees returns the recipe's files, parsed and resolved but not rewritten. Callers must not modify them.
func (r *Recipe) syntaxTrees() []*syntax.File {
	return r.cache().trees.get(r.parseSources)
}

func (r *Recipe) parseSources() (files []*syntax.File) {
	for _, src := range r.Sources {
		file, err := fileOptions.Parse(src.File, src.Text, 0)
		if err != nil {
			panic(err) // the file has already been parsed successfully
		}
		_ = resolve.File(file, predeclared[r.On].Has, isConstant) // the file has already been resolved successfully
		files = append(files, file)
	}
	return files
}
