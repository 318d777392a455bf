package lock

import (
	"errors"
	"fmt"
	"strings"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"

	"lockstep/internal/textfile"
	"lockstep/mistake"
)

// Source is the text of a recipe. Line and Indent locate a recipe that is embedded in another file.
type Source struct {
	File   string
	Text   string
	Line   int // number of lines before the recipe
	Indent int // number of columns before each of its lines
}

// mostText bounds a script.
const mostText = 1 << 16

// check refuses what cannot be read beside a run.
func (s Source) check() *mistake.Error {
	if len(s.Text) > mostText {
		return s.fault(syntax.MakePosition(nil, 1, 1), problem("recipe is too large (the limit is %d KiB)", mostText>>10))
	}
	if p := textfile.Check(s.Text); p != nil {
		return s.fault(syntax.MakePosition(nil, int32(p.Line), int32(p.Column)), problem("%s", p.Message))
	}
	return nil
}

// flaw is something wrong with a script, whose place whoever finds it need not know.
type flaw struct {
	found, expected, suggestion string
	unsupported                 bool // the recipe may be right, but Lockstep cannot run it
}

func (f *flaw) Error() string { return f.found }

func wrong(found, expected string) *flaw { return &flaw{found: found, expected: expected} }

// problem returns a flaw whose message needs no "expected" part.
func problem(format string, args ...any) *flaw { return &flaw{found: fmt.Sprintf(format, args...)} }

func quote(text string) string { return fmt.Sprintf("%q", text) }

func quoted(words []string) []string {
	list := make([]string, len(words))
	for i, w := range words {
		list[i] = quote(w)
	}
	return list
}

// fault says what is wrong at a place of the script.
func (s Source) fault(at syntax.Position, err error) *mistake.Error {
	f := asUnsupported(err)
	if f == nil && !errors.As(err, &f) {
		f = inWords(err.Error())
	}
	lines := strings.Split(s.Text, "\n")
	line := min(max(int(at.Line), 1), len(lines))
	return &mistake.Error{File: s.File, Line: line + s.Line, Column: max(int(at.Col), 1) + s.Indent, Found: mistake.Visible(f.found),
		Expected: mistake.Visible(f.expected), Suggestion: f.suggestion, Source: strings.Repeat(" ", s.Indent) + lines[line-1]}
}

// fault says what is wrong at a place in one of the recipe's files.
func (r *Recipe) fault(at syntax.Position, err error) *mistake.Error {
	return faultIn(r.Sources, at, err)
}

func faultIn(sources []Source, at syntax.Position, err error) *mistake.Error {
	for _, s := range sources {
		if s.File == at.Filename() {
			return s.fault(at, err)
		}
	}
	return sources[0].fault(at, err)
}

// blame finds where a script has gone wrong while it ran.
func (r *Recipe) blame(err error) *mistake.Error { return blame(r.Sources, err) }

func blame(sources []Source, err error) *mistake.Error {
	var e *starlark.EvalError
	if !errors.As(err, &e) {
		return sources[0].fault(syntax.MakePosition(nil, 1, 1), err)
	}
	for i := range e.CallStack {
		if i == 0 && strings.HasSuffix(e.Msg, "called recursively") {
			continue // it has not begun
		}
		if at := e.CallStack.At(i).Pos; at.Line > 0 {
			return faultIn(sources, at, err)
		}
	}
	return sources[0].fault(syntax.MakePosition(nil, 1, 1), err)
}
