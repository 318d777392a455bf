package pane

import (
	"strings"
	"sync"

	"lockstep/internal/course/board"
	"lockstep/internal/i18n"
	"lockstep/internal/recipe"
	"lockstep/trace"
)

// A listing is a recipe's source code as shown in the source pane.
type listing struct {
	lines     []recipe.Line
	spans     [][]board.Span          // of the code of each line, without its indentation
	lineIndex map[trace.SourcePos]int // index in lines of each source position
}

var listings = i18n.Cached(func() *sync.Map { return new(sync.Map) }) // cache keyed by *recipe.Recipe

// Listing returns a recipe's listing with its comments in the display language.
func Listing(r *recipe.Recipe) []recipe.Line {
	lines := r.Listing()
	translate := func(part func(*recipe.Line) *string) {
		texts := make([]string, len(lines))
		for i := range lines {
			texts[i] = *part(&lines[i])
		}
		translated, _ := i18n.TranslateRecipe(strings.Join(texts, "\n"))
		for i, text := range strings.SplitN(translated, "\n", len(lines)) {
			*part(&lines[i]) = text
		}
	}
	translate(func(l *recipe.Line) *string { return &l.Comment })
	translate(func(l *recipe.Line) *string { return &l.Code }) // translates docstrings, failure reasons, and comments in Lua or SQL
	return lines
}

func cachedListing(r *recipe.Recipe) *listing {
	if l, ok := listings().Load(r); ok {
		return l.(*listing)
	}
	l := &listing{lines: Listing(r), lineIndex: map[trace.SourcePos]int{}}
	for i, line := range l.lines {
		l.lineIndex[trace.SourcePos{File: line.File, Line: int32(line.Number)}] = i
		l.spans = append(l.spans, board.Highlight(strings.TrimLeft(line.Code, " ")))
	}
	listings().Store(r, l)
	return l
}

// positions maps each client to the index of its current line in the listing, which is the line of its latest request
// or wait. It omits clients that have crashed or have made no request or wait in their current phase. The result is
// empty if the recording's line numbers are stale.
func (m *Moment) positions(code *listing) map[trace.Node]int {
	at := map[trace.Node]int{}
	if m.Rec.StaleLines {
		return at
	}
	state := m.State()
	for n, pos := range state.SourcePositions {
		if line, ok := code.lineIndex[pos]; ok && pos.Line > 0 && state.Procs[n].Health != trace.Crashed {
			at[trace.Node(n)] = line
		}
	}
	return at
}
