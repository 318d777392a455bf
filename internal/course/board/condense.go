package board

import (
	"regexp"
	"slices"
	"strings"
)

// maxEntries is the length beyond which a log is condensed.
const maxEntries = 32

var digits = regexp.MustCompile(`\d+`)

// A moveKey is the same for moves that differ only in numbers.
type moveKey struct {
	client    string
	sentences string // the key and the data of each
	line      int
	repeats   bool
}

func (e *Entry) key() moveKey {
	var parts []string
	for _, s := range e.sentences {
		parts = append(parts, s.key)
		for _, datum := range s.data {
			parts = append(parts, digits.ReplaceAllString(datum, ""))
		}
	}
	return moveKey{client: e.Client, sentences: strings.Join(parts, "\x00"), line: e.Line, repeats: e.Repeats}
}

// condense shortens a long log. It omits the moves that repeat an earlier one, apart from numbers, since the last
// milestone. If that is not enough, it omits the middle. The breaking move and the one before it always remain.
func condense(log []Entry, breaking int) (short []Entry, newBreaking int) {
	if len(log) <= maxEntries {
		return log, breaking
	}
	var kept []int
	seen := map[moveKey]bool{}
	for i, e := range log {
		if e.milestone {
			clear(seen)
		}
		move := e.key()
		if !seen[move] || i == breaking || i == breaking-1 {
			kept = append(kept, i)
		}
		seen[move] = true
	}
	short = omitOthers(log, kept)
	if len(short) > 2*maxEntries {
		const part = maxEntries / 2 // each move that remains may be followed by an omission
		end := slices.Index(kept, breaking) + 1
		short = omitOthers(log, slices.Concat(kept[:part], kept[max(part, end-part):max(part, end)]))
	}
	return short, slices.IndexFunc(short, func(e Entry) bool { return e.index == breaking })
}

// omitOthers returns the entries with the given indexes, and one entry for each series of the others.
func omitOthers(log []Entry, kept []int) (short []Entry) {
	next := 0
	for _, i := range append(kept, len(log)) {
		if n := i - next; n == 1 {
			short = append(short, log[next])
		} else if n > 1 {
			first := log[next]
			short = append(short, Entry{Client: first.Client, Text: logText.T("omitted", "n", n), Repeats: first.Repeats, Omitted: n,
				From: first.From, To: log[i-1].To, index: i - 1})
		}
		if i < len(log) {
			short = append(short, log[i])
		}
		next = i + 1
	}
	return short
}
