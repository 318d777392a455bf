package recipe

import (
	"errors"
	"fmt"
	"strings"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"

	"lockstep/internal/recipe/python"
	"lockstep/internal/text/mistake"
	"lockstep/internal/text/textfile"
)

// Source is the text of a recipe. Line and Indent locate a recipe that is embedded in another file.
type Source struct {
	File   string
	Text   string
	Line   int // number of lines before the recipe
	Indent int // number of columns before each of its lines
}

// maxSourceSize is the maximum size of a recipe file in bytes.
const maxSourceSize = 1 << 16

// check rejects a file that is too large, that is Markdown, or whose text is not safe to display.
func (s Source) check() *mistake.Error {
	if len(s.Text) > maxSourceSize {
		return s.errorAt(syntax.MakePosition(nil, 1, 1), diagnosticf("recipe is too large (the limit is %d KiB)", maxSourceSize>>10))
	}
	if err := s.checkFences(); err != nil {
		return err
	}
	if p := textfile.Check(s.Text); p != nil {
		return s.errorAt(syntax.MakePosition(nil, int32(p.Line), int32(p.Column)), diagnosticf("%s", p.Message))
	}
	return nil
}

// checkFences returns an error for a file with Markdown code fences. The parser would stop at the text around them, with
// advice that is meant for code.
func (s Source) checkFences() *mistake.Error {
	if !strings.Contains(s.Text, "```") && !strings.Contains(s.Text, "~~~") {
		return nil
	}
	fence, blocks := python.FindFences(s.Text)
	if _, err := fileOptions.Parse(s.File, s.dedent().Text, 0); err == nil || fence == 0 {
		return nil
	}
	advice := hintFor("fence.keep")
	switch len(blocks) {
	case 0:
		advice = hintFor("fence.delete")
	case 1:
		advice = messages.English().T("fence.keep.lines", "first", s.Line+blocks[0].First, "last", s.Line+blocks[0].Last)
	}
	return s.errorAt(syntax.MakePosition(nil, int32(fence), 1), diagnosticf("%s; %s", hintFor("fence"), advice))
}

// diagnostic describes an error in a recipe. It has no position; [Source.errorAt] adds one.
type diagnostic struct {
	found, expected, suggestion string
	unsupported                 bool // the recipe may be right, but Lockstep cannot run it
	invalid                     bool // the code can never run; see ErrInvalidCode
}

func (d *diagnostic) Error() string { return d.found }

func newDiagnostic(found, expected string) *diagnostic {
	return &diagnostic{found: found, expected: expected}
}

// diagnosticf returns a diagnostic with a formatted message and no "expected" part.
func diagnosticf(format string, args ...any) *diagnostic {
	return &diagnostic{found: fmt.Sprintf(format, args...)}
}

func quote(text string) string { return fmt.Sprintf("%q", text) }

func quoteAll(words []string) []string {
	list := make([]string, len(words))
	for i, w := range words {
		list[i] = quote(w)
	}
	return list
}

// errorAt converts err into an error at the given position in s.
func (s Source) errorAt(at syntax.Position, err error) *mistake.Error {
	d := asUnsupported(err)
	if d == nil && !errors.As(err, &d) {
		d = interpreterDiagnostic(err.Error())
	}
	lines := strings.Split(s.Text, "\n")
	line := min(max(int(at.Line), 1), len(lines))
	return &mistake.Error{File: s.File, Line: line + s.Line, Column: max(int(at.Col), 1) + s.Indent, Found: d.found,
		Expected: d.expected, Suggestion: d.suggestion, Source: strings.Repeat(" ", s.Indent) + lines[line-1]}
}

// errorAt converts err into an error at the given position in one of the recipe's files.
func (r *Recipe) errorAt(at syntax.Position, err error) *mistake.Error {
	return errorInSources(r.Sources, at, err)
}

func errorInSources(sources []Source, at syntax.Position, err error) *mistake.Error {
	for _, s := range sources {
		if s.File == at.Filename() {
			return s.errorAt(at, err)
		}
	}
	return sources[0].errorAt(at, err)
}

// locateError positions a run-time error at the innermost call frame that has a source position.
func locateError(sources []Source, err error) *mistake.Error {
	e, ok := errors.AsType[*starlark.EvalError](err)
	if !ok {
		return sources[0].errorAt(syntax.MakePosition(nil, 1, 1), err)
	}
	for i := range e.CallStack {
		if i == 0 && strings.HasSuffix(e.Msg, "called recursively") {
			continue // the rejected call has not started
		}
		if at := e.CallStack.At(i).Pos; at.Line > 0 {
			return errorInSources(sources, at, err)
		}
	}
	return sources[0].errorAt(syntax.MakePosition(nil, 1, 1), err)
}
