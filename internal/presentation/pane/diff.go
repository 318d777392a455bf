package pane

import (
	"slices"

	"github.com/aymanbagabas/go-udiff/lcs"
)

// This file compares two lists of lines. It reports positions instead of text, so that a caller can compare
// simplified lines and display the originals.

// A DiffSign says which of the lists have a line. It is the line's prefix in a unified diff.
type DiffSign string

// The signs of lines.
const (
	LineUnchanged DiffSign = " "
	LineRemoved   DiffSign = "-"
	LineAdded     DiffSign = "+"
)

// A DiffLine is one line of a diff. From and To count the lines that precede it in each list, so each is the line's index if
// that list has it.
type DiffLine struct {
	Sign     DiffSign
	From, To int
}

// DiffLines returns every line of both lists. It keeps as many lines unchanged as it can, unless the lists differ in more than
// about 100 lines.
func DiffLines(from, to []string) (lines []DiffLine) {
	var i, j int
	keepUntil := func(end int) {
		for ; i < end; i, j = i+1, j+1 {
			lines = append(lines, DiffLine{LineUnchanged, i, j})
		}
	}
	for _, change := range lcs.DiffLines(from, to) {
		keepUntil(change.Start)
		for ; i < change.End; i++ {
			lines = append(lines, DiffLine{LineRemoved, i, j})
		}
		for ; j < change.ReplEnd; j++ {
			lines = append(lines, DiffLine{LineAdded, i, j})
		}
	}
	keepUntil(len(from))
	return lines
}

// contextLines is the number of unchanged lines that a hunk has on each side of a change.
const contextLines = 3

// DiffHunks returns each group of changes with the unchanged lines around it, or nil if the lists are equal.
func DiffHunks(from, to []string) (hunks [][]DiffLine) {
	lines := DiffLines(from, to)
	inHunk := false
	for i, line := range lines {
		nearby := lines[max(0, i-contextLines):min(len(lines), i+contextLines+1)]
		if !slices.ContainsFunc(nearby, func(l DiffLine) bool { return l.Sign != LineUnchanged }) {
			inHunk = false
			continue
		}
		if !inHunk {
			hunks, inHunk = append(hunks, nil), true
		}
		last := len(hunks) - 1
		hunks[last] = append(hunks[last], line)
	}
	return hunks
}
