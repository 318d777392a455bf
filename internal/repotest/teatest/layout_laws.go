package teatest

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/charmbracelet/x/ansi"
)

// This file has the laws of a screen's layout. They need only its text, which must have Unicode signs.

// maxBlankRows is the longest gap between two parts of a screen. Rows within a frame have its sides, and so are not blank.
const maxBlankRows = 2

// CheckLayout fails the test if a screen breaks a law of [LayoutFlaws].
func CheckLayout(t testing.TB, screen string) {
	t.Helper()
	if flaws := LayoutFlaws(screen); flaws != nil {
		t.Errorf("%s:\n%s", strings.Join(flaws, "; "), ansi.Strip(screen))
	}
}

// LayoutFlaws describes where a screen does not fill its window, or cuts a sentence without a mark.
func LayoutFlaws(screen string) []string {
	lines := strings.Split(ansi.Strip(screen), "\n")
	return slices.Concat(blankBands(lines), unmarkedCuts(lines))
}

func blankBands(lines []string) (flaws []string) {
	blank := 0
	for y, line := range lines {
		blank++
		if strings.TrimSpace(line) != "" {
			blank = 0
		}
		switch {
		case y == 1 && blank > 0:
			flaws = append(flaws, "the line under the header is blank")
		case blank == maxBlankRows+1:
			flaws = append(flaws, fmt.Sprintf("line %d starts more than %d blank lines", y+1-maxBlankRows, maxBlankRows))
		}
	}
	return flaws
}

// unmarkedCuts finds the frames at the left edge whose last line breaks off in mid-sentence, although no arrow says that they scroll.
func unmarkedCuts(lines []string) (flaws []string) {
	scrolls := false
	for y, line := range lines {
		isTop := strings.HasPrefix(line, "╭") || strings.HasPrefix(line, "├")
		isBottom := strings.HasPrefix(line, "╰") || strings.HasPrefix(line, "├")
		isExempt := scrolls || strings.Contains(line, "↓") || strings.ContainsAny(line, "┃│┆▲△") // wires leave a picture's frame
		if isBottom && y > 0 && !isExempt && breaksOff(lines[y-1]) {
			flaws = append(flaws, fmt.Sprintf("line %d is cut without a mark", y))
		}
		if isTop {
			scrolls = strings.Contains(line, "↓")
		}
	}
	return flaws
}

// breaksOff reports whether a line of a frame is prose that was wrapped before the end of its sentence. Prose starts at the margin
// and has single spaces, unlike code, lists and tables.
func breaksOff(line string) bool {
	const maxProseWidth, longestWord = 100, 20
	inside, isInFrame := strings.CutPrefix(line, "│ ")
	inside, _, _ = strings.Cut(inside, "│")
	text := strings.TrimRight(inside, " ")
	startsAsProse := strings.IndexAny(text, " >[") != 0 // unlike code, a prompt or a bar of the picture
	hasOnlyWords := !strings.Contains(text, "  ") && !strings.ContainsAny(text, "─━┄┆→")
	isProse := isInFrame && text != "" && startsAsProse && hasOnlyWords
	wasWrapped := Width(text) > min(Width(inside), maxProseWidth)-longestWord
	endsWell := strings.TrimRight(text, `.?!:)"”。？！：）…`) != text
	return isProse && wasWrapped && !endsWell
}
