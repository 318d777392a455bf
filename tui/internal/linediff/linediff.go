// Package linediff compares two lists of lines. It reports positions instead of text, so that a caller can compare
// simplified lines and display the originals. It is intended for Lockstep's own use.
package linediff

import (
	"fmt"
	"slices"
	"strings"

	"github.com/rogpeppe/go-internal/diff"
)

// A Sign says which of the lists have a line. It is the line's prefix in a unified diff.
type Sign string

// The signs of lines.
const (
	Unchanged Sign = " "
	Removed   Sign = "-"
	Added     Sign = "+"
)

// A Line is one line of a diff. From and To count the lines that precede it in each list, so each is the line's index if
// that list has it.
type Line struct {
	Sign     Sign
	From, To int
}

// next returns the position that follows l, as an unchanged line.
func (l Line) next() Line {
	if l.Sign != Added {
		l.From++
	}
	if l.Sign != Removed {
		l.To++
	}
	l.Sign = Unchanged
	return l
}

// Hunks returns each group of changes with the unchanged lines around it, or nil if the lists are equal. No line may
// contain a newline.
func Hunks(from, to []string) (hunks [][]Line) {
	unified := diff.Diff("", join(from), "", join(to))
	if unified == nil {
		return nil
	}
	const headerLines = 3
	var line Line
	for _, text := range slices.Collect(strings.Lines(string(unified)))[headerLines:] {
		if strings.HasPrefix(text, "@@") {
			line = hunkStart(text)
			hunks = append(hunks, nil)
			continue
		}
		line.Sign = Sign(text[:1])
		last := len(hunks) - 1
		hunks[last] = append(hunks[last], line)
		line = line.next()
	}
	return hunks
}

// All is like [Hunks], but returns every line of both lists.
func All(from, to []string) (lines []Line) {
	next := Line{Sign: Unchanged}
	addUnchanged := func(end int) {
		for ; next.From < end; next = next.next() {
			lines = append(lines, next)
		}
	}
	for _, hunk := range Hunks(from, to) {
		addUnchanged(hunk[0].From)
		lines = append(lines, hunk...)
		next = hunk[len(hunk)-1].next()
	}
	addUnchanged(len(from))
	return lines
}

func join(lines []string) (text []byte) {
	for _, line := range lines {
		text = fmt.Appendln(text, line)
	}
	return text
}

// hunkStart returns the position in a hunk's header. The header counts lines from 1, and has 0 for an empty list.
func hunkStart(header string) Line {
	var from, length, to int
	if _, err := fmt.Sscanf(header, "@@ -%d,%d +%d", &from, &length, &to); err != nil {
		panic(err) // package diff wrote the header
	}
	return Line{From: max(0, from-1), To: max(0, to-1)}
}
