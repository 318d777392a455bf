package chrome

import (
	"slices"
	"strings"

	"lockstep/internal/presentation/look"
)

// This file has the rule by which every screen with a picture fills its window.
//
// The content starts under the header, and the last frame ends above the timeline or the key bar. Spare rows go to a blank line
// between the groups, then to longer arrows, and then to the last frame. Prose does not use spare columns.

// A Spacing holds the spare rows that do not go to the last frame. The zero value is for a window that has none.
type Spacing struct {
	Gap    int // the blank rows between two groups
	Arrows int // the rows that lengthen the arrows of the picture
}

// maxArrows keeps the ends of an arrow close enough to be seen together.
const maxArrows = 3

// Spread divides spare rows, which may be negative, on a screen that has the given number of gaps between its groups. Either all
// of the gaps get a row, or none does.
func Spread(spare, gaps int) Spacing {
	if spare < gaps {
		return Spacing{}
	}
	return Spacing{Gap: 1, Arrows: min(spare-gaps, maxArrows)}
}

// Blank returns the lines of one gap, in w cells.
func (s Spacing) Blank(l *look.Look, w int) []string { return l.FitAll(nil, w, s.Gap) }

// Stretch makes a box the last frame of h lines, by adding blank lines above its bottom border. A box that is tall enough is
// returned unchanged.
func Stretch(l *look.Look, box []string, h int, isFocused bool) []string {
	const borders = 2
	added := h - len(box)
	if added <= 0 || len(box) < borders {
		return box
	}
	blank := l.Box("", nil, look.Width(box[0]), added+borders, isFocused)[1:][:added]
	return slices.Insert(slices.Clone(box), len(box)-1, blank...)
}

// maxProseWidth is the length from which the eye loses its way back to the start of the next line.
const maxProseWidth = 100

// ProseWidth returns the width at which to wrap sentences in a place of w cells. Code, calls and tables may use all of it.
func ProseWidth(w int) int { return min(w, maxProseWidth) }

// WrapProse wraps sentences to [ProseWidth]. A paragraph takes a few more of the w cells if that saves a short last line.
func WrapProse(text string, w int) (lines []string) {
	const slack = 12
	for paragraph := range strings.SplitSeq(text, "\n") {
		wrapped := look.Wrap(paragraph, ProseWidth(w))
		if n := len(wrapped); n > 1 && w > maxProseWidth && look.Width(wrapped[n-1]) <= slack {
			if wider := look.Wrap(paragraph, min(w, maxProseWidth+slack)); len(wider) < n {
				wrapped = wider
			}
		}
		lines = append(lines, wrapped...)
	}
	return lines
}
