package recipe

import (
	"cmp"
	"errors"
	"regexp"
	"slices"
	"strings"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"

	"lockstep/internal/recipe/python"
	"lockstep/internal/recipe/slips"
	"lockstep/internal/text/mistake"
)

// This file tells the author of a recipe in Python style which edits it needs.

// maxErrors is the number of errors that are reported for one file.
const maxErrors = 100

// sortErrors is like [mistake.Tidy], but keeps enough errors to list all the edits that a draft needs.
func sortErrors(all mistake.Errors) error {
	if len(all) == 0 {
		return nil
	}
	byPosition := func(a, b *mistake.Error) int {
		return cmp.Or(strings.Compare(a.File, b.File), a.Line-b.Line, a.Column-b.Column)
	}
	slices.SortStableFunc(all, byPosition)
	all = slices.CompactFunc(all, func(a, b *mistake.Error) bool { return byPosition(a, b) == 0 })
	return all[:min(len(all), maxErrors)]
}

// withEdits returns the errors to report for a file that failed with err: the edits that it needs, and the errors that
// would remain after them. It returns err if the file needs no edits.
func (r *reader) withEdits(src Source, isMain bool, err error) error {
	edits := python.Edits(src.Text, isBuiltinName)
	if first, ok := errors.AsType[*mistake.Error](err); !ok || first.File != src.File || len(edits) == 0 {
		return err
	}
	edited := src
	edited.Text = python.Apply(src.Text, edits)
	m, _, err := r.checkModule(edited, isMain)
	if m != nil {
		edits = m.correctEdits(edits, isMain)
	}
	var all mistake.Errors
	byLine := map[int]python.Edit{}
	for _, change := range groupByChange(edits) {
		all = append(all, src.changeError(change))
	}
	for _, e := range edits {
		byLine[src.Line+e.Line] = e
	}
	remaining, _ := errors.AsType[mistake.Errors](err)
	for _, problem := range remaining {
		// The position and source of an error on an edited line refer to the replacement.
		if e, changed := byLine[problem.Line]; problem.File != src.File || !changed || !e.Manual {
			all = append(all, problem)
		}
	}
	slices.SortStableFunc(all, func(a, b *mistake.Error) int { return cmp.Or(strings.Compare(a.File, b.File), a.Line-b.Line) })
	return all[:min(len(all), maxErrors)]
}

// correctEdits revises the edits that have produced m, where a literal translation would be wrong in a recipe. For
// example, "w is not None" must not become "w != None" if w is a watch.
func (m *module) correctEdits(edits []python.Edit, isMain bool) []python.Edit {
	file := m.asSlipsFile(isMain)
	truthTests, fixes := slips.TruthTests(file), map[int]string{}
	for _, n := range slips.Find(file) {
		fixes[int(n.At.Line)] = cmp.Or(fixes[int(n.At.Line)], n.Fix)
	}
	for i, e := range edits {
		fix, testsWatch := truthTests[e.Line]
		switch {
		case e.Manual:
		case testsWatch && fix == "":
			edits[i].Manual, edits[i].Reasons = true, append([]string{"watch"}, e.Reasons...)
		case testsWatch:
			edits[i].Code, edits[i].Reasons = fix, append(slices.Clip(e.Reasons), "watch")
		default:
			edits[i].Code = cmp.Or(fixes[e.Line], e.Code)
		}
	}
	return edits
}

// isBuiltinName reports whether any service has a built-in with the given name.
func isBuiltinName(name string) bool {
	return slices.ContainsFunc(serviceBuiltins[:], func(table map[string]starlark.Value) bool { return table[name] != nil })
}

// groupByChange splits edits into the groups that work only together. A manual edit stands alone.
func groupByChange(edits []python.Edit) (changes [][]python.Edit) {
	for i, e := range edits {
		if i > 0 && continuesChange(edits[i-1], e) {
			changes[len(changes)-1] = append(changes[len(changes)-1], e)
		} else {
			changes = append(changes, []python.Edit{e})
		}
	}
	return changes
}

func continuesChange(previous, e python.Edit) bool {
	return e.Change == previous.Change && !e.Manual && !previous.Manual
}

// changeError describes edits that work only together. They are one error, with a line for each, so that a front end
// that shows only the first error never shows half a change. Deletions come last and from the bottom up, which keeps the
// line numbers valid for a reader who follows the list in order.
func (s Source) changeError(change []python.Edit) *mistake.Error {
	first := change[0]
	if len(change) == 1 {
		return s.editError(first, "")
	}
	var clauses, replacements, deletions []string
	for _, e := range change {
		for _, reason := range e.Reasons {
			if clause := hintFor("python." + reason); !slices.Contains(clauses, clause) {
				clauses = append(clauses, clause)
			}
		}
		code := mistake.Visible(strings.TrimSpace(e.Code))
		args := []any{"line", s.Line + e.Line, "code", code, "first", s.Line + first.Line}
		switch {
		case code == "":
			deletions = slices.Insert(deletions, 0, messages.English().T("edit.line.delete", args...))
		case indentOf(e.Code) != indentOf(strings.Split(s.Text, "\n")[e.Line-1]):
			replacements = append(replacements, messages.English().T("edit.line.outdent", args...))
		default:
			replacements = append(replacements, messages.English().T("edit.line.replace", args...))
		}
	}
	clauses = append(clauses, messages.English().T("edit.together", "count", len(change)))
	err := s.errorAt(syntax.MakePosition(nil, int32(first.Line), int32(first.Column)), diagnosticf("%s", strings.Join(clauses, "; ")))
	err.Found = strings.Join(slices.Concat([]string{err.Found}, replacements, deletions), "\n")
	return err
}

// editError describes an edit, after an optional first clause.
func (s Source) editError(e python.Edit, first string) *mistake.Error {
	clauses := []string{first}
	for _, reason := range e.Reasons {
		clauses = append(clauses, hintFor("python."+reason))
	}
	switch code := strings.TrimSpace(e.Code); {
	case e.Manual:
		clauses = append(clauses, hintFor("keyword."+e.Reasons[0]))
	case code == "":
		clauses = append(clauses, hintFor("edit.delete"))
	default:
		clauses = append(clauses, messages.English().T("edit.replace", "code", code))
	}
	text := strings.Join(slices.DeleteFunc(clauses, func(c string) bool { return c == "" }), "; ")
	return s.errorAt(syntax.MakePosition(nil, int32(e.Line), int32(e.Column)), diagnosticf("%s", text))
}

// runtimeEditWarnings returns a warning for each line that loads but cannot run. These are not errors, because a
// recipe that never reaches such a line works.
func (s Source) runtimeEditWarnings() (all []*mistake.Error) {
	for _, e := range python.RuntimeEdits(s.Text) {
		all = append(all, s.editError(e, hintFor("edit.warning")))
	}
	return all
}

// ErrInvalidCode matches the reason for halting a run at an unknown method or an invalid format string. Like a syntax
// error, it says nothing about the lock's algorithm.
var ErrInvalidCode = errors.New("invalid recipe code")

// formatError matches the interpreter's errors for an invalid format string.
var formatError = regexp.MustCompile(`^(format: |format spec |unknown conversion |incomplete format|(not enough|too many) arguments for format)`)

func isInvalidCode(err error) bool {
	if d, ok := errors.AsType[*diagnostic](err); ok {
		return d.invalid
	}
	return formatError.MatchString(err.Error())
}

// editFor returns the edit that the line of a run-time error needs, or else the error itself.
func (r *Recipe) editFor(err *mistake.Error) *mistake.Error {
	for _, s := range r.Sources {
		for _, e := range python.RuntimeEdits(s.Text) {
			if s.File == err.File && s.Line+e.Line == err.Line {
				return s.editError(e, "")
			}
		}
	}
	return err
}
