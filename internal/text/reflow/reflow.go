// Package reflow fits printed output to a terminal.
//
// Commands print to [Stdout] and [Stderr]. On a terminal, these wrap each line that is too wide at its words, and indent
// the rest under the column in which it breaks. In a pipe or a file, every line stays whole. A [Table] fits itself.
//
// Text to copy is never broken, even if it is wider than the terminal. That covers a single word, such as a link or a
// path, a lockstep command, and anything passed through [Keep].
package reflow

import (
	"regexp"
	"strings"

	"github.com/charmbracelet/x/ansi"

	"lockstep/internal/text/cells"
	"lockstep/internal/text/termtext"
)

const (
	// minTextWidth is the least room that an indent must leave. A narrower column is harder to read than a ragged one.
	minTextWidth = 20
	// plainIndent sets the rest of a line apart from the next line, if the line has no column to align it with.
	plainIndent = 2
)

// fit wraps the lines of a text that are wider than w cells.
func fit(text string, w int) string {
	lines := strings.Split(text, "\n")
	for i := range lines {
		line := expandTabs(lines[i])
		switch {
		case cells.Width(line) <= w:
		case i+1 < len(lines) && isCaret(lines[i+1]):
			lines[i], lines[i+1] = clipExcerpt(termtext.Escape(line), lines[i+1], w)
		default:
			lines[i] = strings.Join(Line(line, w), "\n")
		}
	}
	return strings.Join(lines, "\n")
}

// expandTabs replaces each tab with the spaces that a terminal shows for it.
func expandTabs(line string) string {
	const tabWidth = 8
	expanded := ""
	for {
		before, after, found := strings.Cut(line, "\t")
		expanded += before
		if !found {
			return expanded
		}
		expanded += strings.Repeat(" ", tabWidth-cells.Width(expanded)%tabWidth)
		line = after
	}
}

var (
	// quoteMark matches the start of a line that tells it from another program's output. Each part of the line needs it.
	quoteMark = regexp.MustCompile(`^ *(?:#|>|hint:) `)
	// codeGutter matches the margin of a code listing, which names the clients at a line.
	codeGutter = regexp.MustCompile(`^ *[\w,]*\| `)
)

// Line wraps a line that is wider than w cells, with a hanging indent.
func Line(line string, w int) []string {
	first, others := gutters(line)
	words := split(line[len(first):])
	w -= len(first)
	indent, stacks := hangingIndent(words, w)
	if stacks {
		stack(words, w, indent)
	}
	lines := fill(words, w, indent)
	lines[0] = first + lines[0]
	for i := 1; i < len(lines); i++ {
		lines[i] = others + lines[i]
	}
	return lines
}

// gutters returns the gutter of a line, if it has one, and the gutter of the lines that continue it.
func gutters(line string) (first, others string) {
	if gutter := codeGutter.FindString(line); gutter != "" {
		return gutter, cells.PadLeft("| ", len(gutter))
	}
	mark := quoteMark.FindString(line)
	return mark, mark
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
	startsLine    bool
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
		words = append(words, word{text: text, width: cells.Width(text) - spaces, spaces: spaces})
		start = end
	}
	return words
}

// bullet matches a word that marks an item of a list, or a remark in a transcript.
var bullet = regexp.MustCompile(`^([-•?!$✓✗▸]|──|\d+\.) $`)

// endsField reports whether a gap follows the word, as between the columns of a table.
func (w word) endsField() bool { return w.spaces >= 2 }

// hangingIndent returns the column of the field that crosses the edge at w cells. A field follows a gap, or a bullet at
// the start of a field. If that column leaves too little room, the remaining fields must be stacked under the first.
func hangingIndent(words []word, w int) (indent int, stacks bool) {
	margin, column, startsField := 0, 0, true
	indent = plainIndent
	for _, word := range words {
		if column+word.width > w {
			break
		}
		column += word.width + word.spaces
		isMargin := word.width == 0 && column == word.spaces
		isBullet := startsField && bullet.MatchString(ansi.Strip(word.text))
		startsField = isMargin || isBullet || word.endsField()
		switch {
		case isMargin:
			margin = column
			indent = column + plainIndent
		case startsField:
			indent = column
		}
	}
	if lastUsable := w - minTextWidth; indent > lastUsable {
		return max(0, min(margin+plainIndent, lastUsable)), true
	}
	return indent, false
}

// stack starts a new line at each field that does not fit on the current one.
func stack(words []word, w, indent int) {
	used := 0
	for start := 0; start < len(words); {
		end, width := start, 0
		for isWhole := false; !isWhole && end < len(words); end++ {
			width += words[end].width + words[end].spaces
			isWhole = words[end].endsField()
		}
		if used+width-words[end-1].spaces > w {
			words[start].startsLine = true
			used = indent
		}
		used += width
		start = end
	}
}

// fill puts words into lines of w cells, and indents every line but the first.
func fill(words []word, w, indent int) (lines []string) {
	line, used, hasText := "", 0, false
	for _, word := range words {
		needsNewLine := word.startsLine || used+word.width > w
		if hasText && needsNewLine {
			lines = append(lines, trimSpaces(line))
			used = indentFor(word, w, indent, words[0])
			line = strings.Repeat(" ", used)
		}
		line += word.text
		used += word.width + word.spaces
		hasText = hasText || word.width > 0
	}
	return append(lines, trimSpaces(line))
}

// indentFor returns the indent of a line that starts with next. A long word is better off the column than off the
// screen, and then goes under the first word.
func indentFor(next word, w, indent int, first word) int {
	underFirst := plainIndent
	if first.width == 0 {
		underFirst += first.spaces
	}
	switch {
	case indent+next.width <= w:
		return indent
	case underFirst+next.width <= w:
		return underFirst
	}
	return min(indent, plainIndent)
}

// trailingSpaces matches the spaces at the end of a line, and the styles after them.
var trailingSpaces = regexp.MustCompile(` +((?:\x1b\[[0-9;]*m)*)$`)

func trimSpaces(line string) string { return trailingSpaces.ReplaceAllString(line, "$1") }
