package chrome

import (
	"slices"
	"strings"
	"testing"

	"lockstep/internal/presentation/look"
)

func TestSpareRowsGoToGapsAndThenToArrows(t *testing.T) {
	const gaps = 2
	for spare, want := range map[int]Spacing{-5: {}, 1: {}, 2: {Gap: 1}, 4: {Gap: 1, Arrows: 2}, 30: {Gap: 1, Arrows: maxArrows}} {
		if got := Spread(spare, gaps); got != want {
			t.Errorf("Spread(%d, %d) = %+v, want %+v", spare, gaps, got, want)
		}
	}
}

func TestStretchKeepsTheBorders(t *testing.T) {
	l := &look.Look{Signs: look.Unicode}
	box := []string{"╭ a ─╮", "│text│", "╰─ b ╯"}
	if got, want := Stretch(l, box, 5, false), []string{box[0], box[1], "│    │", "│    │", box[2]}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
	if got := Stretch(l, box, 2, false); !slices.Equal(got, box) {
		t.Errorf("a tall box became %q", got)
	}
}

func TestProseWrapsAtAboutAHundredColumns(t *testing.T) {
	words := func(n int) string { return strings.TrimSpace(strings.Repeat("word ", n)) }
	for _, c := range []struct{ words, w, lines int }{{20, 200, 1}, {21, 200, 1}, {21, 100, 2}, {24, 200, 2}, {20, 60, 2}} {
		if got := WrapProse(words(c.words), c.w); len(got) != c.lines {
			t.Errorf("%d words in %d cells: got %q, want %d lines", c.words, c.w, got, c.lines)
		}
	}
}
