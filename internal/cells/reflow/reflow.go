// Package reflow fits printed output to a terminal. It is intended for Lockstep's own use.
//
// Commands print to [Stdout] and [Stderr]. On a terminal, these wrap each line that is too wide at its words, and indent
// the rest under the line's last column. In a pipe or a file, every line stays whole.
//
// Text to copy is never broken, even if it is wider than the terminal. That covers a single word, such as a link or a
// path, a lockstep command, and anything passed through [Keep].
package reflow

import (
	"regexp"
	"strings"

	"github.com/charmbracelet/x/ansi"

	"lockstep/internal/cells"
)

const (
	// minTextWidth is the least room that an indent must leave. A narrower column is harder to read than a ragged one.
	minTextWidth = 24
	// plainIndent sets the rest of a line apart from the next line, if the line has no column to align it with.
	plainIndent = 2
)

// Line wraps a line that is wider than w cells, with a hanging indent.
func Line(line string, w int) []string {
	words := split(line)
	return fill(words, w, hangingIndent(words, w))
}

// Paragraphs wraps each line of a text to w cells, without an indent. Unlike [cells.Wrap], it keeps text to copy whole.
func Paragraphs(text string, w int) (lines []string) {
	for paragraph := range strings.SplitSeq(text, "\n") {
		lines = append(lines, fill(split(paragraph), w, 0)...)
	}
	return lines
}

// A word is a part of a line that is not broken, with the spaces that follow it.
type word struct {
	text          string
	width, spaces int // width does not count the spaces
}

// split divides a line into words. A text to copy is part of a single word.
func split(line string) (words []word) {
	line, spans := spansToCopy(line)
	start, end := 0, 0
	for _, segment := range cells.Segments(line) {
		end += len(segment)
		if end < len(line) && spans.hasInside(end) {
			continue
		}
		text := line[start:end]
		plain := ansi.Strip(text)
		spaces := len(plain) - len(strings.TrimRight(plain, " "))
		words = append(words, word{text, cells.Width(text) - spaces, spaces})
		start = end
	}
	return words
}

// bullet matches a word that marks an item of a list, or a remark in a transcript.
var bullet = regexp.MustCompile(`^([-?!$✓✗▸]|──|\d+\.) $`)

// hangingIndent returns the column at which the last field of a line starts, among those that leave room in w cells. A field
// follows a gap of two spaces, or a bullet at the start of a field.
func hangingIndent(words []word, w int) int {
	indent, column, startsField := plainIndent, 0, true
	for _, word := range words {
		column += word.width + word.spaces
		isMargin := word.width == 0
		startsField = isMargin || word.spaces >= 2 || startsField && bullet.MatchString(ansi.Strip(word.text))
		switch {
		case column > w-minTextWidth:
			return indent
		case isMargin:
			indent = column + plainIndent
		case startsField:
			indent = column
		}
	}
	return indent
}

// fill puts words into lines of w cells, and indents every line but the first.
func fill(words []word, w, indent int) (lines []string) {
	line, used, hasText := "", 0, false
	for _, word := range words {
		if hasText && used+word.width > w {
			lines = append(lines, trimSpaces(line))
			used = indent
			if indent+word.width > w { // a long word is better off the column than off the screen
				used = min(indent, plainIndent)
			}
			line = strings.Repeat(" ", used)
		}
		line += word.text
		used += word.width + word.spaces
		hasText = hasText || word.width > 0
	}
	return append(lines, trimSpaces(line))
}

// trailingSpaces matches the spaces at the end of a line, and the styles after them.
var trailingSpaces = regexp.MustCompile(` +((?:\x1b\[[0-9;]*m)*)$`)

func trimSpaces(line string) string { return trailingSpaces.ReplaceAllString(line, "$1") }
