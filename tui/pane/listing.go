package pane

import (
	"strings"
	"sync"

	"lockstep/internal/i18n"
	"lockstep/lock"
	"lockstep/trace"
)

// listing is a recipe's source as it is read beside a run.
type listing struct {
	lines []lock.Line
	at    map[trace.Spot]int // the place of each line in the listing
}

var listings = i18n.Cached(func() *sync.Map { return new(sync.Map) }) // by recipe

// Listing returns a recipe's listing with its comments in the display language.
func Listing(r *lock.Recipe) []lock.Line {
	lines := r.Listing()
	translate := func(part func(*lock.Line) *string) {
		texts := make([]string, len(lines))
		for i := range lines {
			texts[i] = *part(&lines[i])
		}
		translated, _ := i18n.Comments(strings.Join(texts, "\n"))
		for i, text := range strings.SplitN(translated, "\n", len(lines)) {
			*part(&lines[i]) = text
		}
	}
	translate(func(l *lock.Line) *string { return &l.Comment })
	translate(func(l *lock.Line) *string { return &l.Code }) // docstrings, reasons, and comments inside Lua or SQL
	return lines
}

func listingOf(r *lock.Recipe) *listing {
	if l, ok := listings().Load(r); ok {
		return l.(*listing)
	}
	l := &listing{Listing(r), map[trace.Spot]int{}}
	for i, line := range l.lines {
		l.at[trace.Spot{File: line.File, Line: int32(line.Number)}] = i
	}
	listings().Store(r, l)
	return l
}

// positions finds the line that each process is at: where it last asked for something, or waits.
func (m *Moment) positions(code *listing) map[trace.Node]int {
	at := map[trace.Node]int{}
	if m.Rec.StaleLines {
		return at
	}
	state := m.State()
	for n, spot := range state.Spots {
		if line, ok := code.at[spot]; ok && spot.Line > 0 && state.Procs[n].Life != trace.Crashed {
			at[trace.Node(n)] = line
		}
	}
	return at
}
