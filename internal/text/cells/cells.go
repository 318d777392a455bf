// Package cells pads and wraps text by its width in terminal cells. Characters of ambiguous width, such as box-drawing
// characters, take one cell in every locale. Control characters are measured and returned in the visible form that
// package termtext gives them.
package cells

import (
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/charmbracelet/x/ansi"
	"github.com/rivo/uniseg"

	"lockstep/internal/text/termtext"
)

// Width returns the number of cells that a line takes. Sealed sequences take none.
func Width(s string) int {
	_, width := Measure(s)
	return width
}

// Measure returns a line as [termtext.EscapeLine] shows it, and its width.
func Measure(s string) (line string, width int) {
	for rest := s; rest != ""; {
		if r, size := utf8.DecodeRuneInString(rest); takesOneCell(r) {
			width, rest = width+1, rest[size:]
		} else if size := termtext.SealedLen(rest); size > 0 {
			rest = rest[size:]
		} else {
			line = termtext.EscapeLine(s)
			return line, ansi.StringWidth(line) // which splits the line into grapheme clusters, and is much slower
		}
	}
	return s, width
}

// takesOneCell reports whether r is printable ASCII or a common sign. No such character combines with another.
func takesOneCell(r rune) bool {
	switch {
	case ' ' <= r && r <= '~':
		return true
	case '─' <= r && r <= '◻': // lines, blocks and shapes
		return true
	case '←' <= r && r <= '⇿': // arrows
		return true
	}
	return strings.ContainsRune("·×…“”‘’✓✗", r)
}

func isPrintableASCII(s string) bool {
	for i := range len(s) {
		if s[i] < ' ' || s[i] > '~' {
			return false
		}
	}
	return true
}

// Pad appends spaces to make s at least w cells wide.
func Pad(s string, w int) string {
	line, width := Measure(s)
	return line + strings.Repeat(" ", max(0, w-width))
}

// PadLeft is like Pad, but aligns s to the right.
func PadLeft(s string, w int) string {
	line, width := Measure(s)
	return strings.Repeat(" ", max(0, w-width)) + line
}

// Segments splits a line where it may be broken. Each segment keeps its trailing spaces. Unlike the other functions, it
// leaves control characters as they are, so that the segments add up to the line.
//
// Next to a wide character, the Unicode line breaking rules apply. Elsewhere a line breaks only
// after spaces, which keeps paths, flags and names such as lock-0001 whole. Chinese punctuation always stays with its text.
func Segments(line string) []string {
	if isPrintableASCII(line) && !strings.Contains(line+" ", "  ") { // fast path for the common case
		return strings.SplitAfter(line, " ")
	}
	var allowed map[int]bool // break opportunities, by offset in the unstyled text
	var segments []string
	start, offset, previous, previousWidth := 0, 0, "", 0
	lastVisible := "" // the last cluster other than a space
	for i := 0; i < len(line); {
		cluster, width := nextCluster(line[i:])
		if cluster[0] != ansi.ESC {
			breaks := previous == " " && cluster != " "
			if width > 1 || previousWidth > 1 {
				if allowed == nil {
					allowed = unicodeBreaks(ansi.Strip(line))
				}
				breaks = allowed[offset]
			}
			if breaks && mayBreak(lastVisible, cluster) {
				segments, start = append(segments, line[start:i]), i
			}
			if cluster != " " {
				lastVisible = cluster
			}
			offset, previous, previousWidth = offset+len(cluster), cluster, width
		}
		i += len(cluster)
	}
	return append(segments, line[start:])
}

// nextCluster returns the first grapheme cluster or escape sequence of s, and its width in cells.
func nextCluster(s string) (string, int) {
	switch {
	case s[0] == ansi.ESC:
		_, _, n, _ := ansi.DecodeSequence(s, ansi.NormalState, nil)
		return s[:max(n, 1)], 0
	case s[0] < utf8.RuneSelf && (len(s) == 1 || s[1] < utf8.RuneSelf):
		return s[:1], 1
	}
	return ansi.FirstGraphemeCluster(s, ansi.GraphemeWidth)
}

func unicodeBreaks(text string) map[int]bool {
	breaks := map[int]bool{}
	for rest, state := text, -1; rest != ""; {
		_, rest, _, state = uniseg.FirstLineSegmentInString(rest, state)
		breaks[len(text)-len(rest)] = true
	}
	return breaks
}

// Wrap breaks text into lines of at most w cells, at the positions that [Segments] allows. A segment that is wider than
// w is split, but a single character that is wider than w overflows its line. A text style that spans a break is closed
// and reopened. Wrap returns nil if w is not positive.
func Wrap(text string, w int) []string {
	if w <= 0 {
		return nil
	}
	var lines []string
	for paragraph := range strings.SplitSeq(text, "\n") {
		paragraph = termtext.EscapeLine(paragraph)
		if len(paragraph) <= w { // no character takes more cells than bytes
			lines = append(lines, trimRight(paragraph))
			continue
		}
		start, end, used := 0, 0, 0
		add := func(piece string, width int) {
			if used > 0 && used+width > w && used+Width(trimRight(piece)) > w {
				lines, start, used = append(lines, trimRight(paragraph[start:end])), end, 0
			}
			end, used = end+len(piece), used+width
		}
		for _, segment := range Segments(paragraph) {
			if width := Width(segment); width <= w {
				add(segment, width)
				continue
			}
			for _, piece := range Split(segment, w) {
				add(piece, Width(piece))
			}
		}
		lines = append(lines, trimRight(paragraph[start:]))
	}
	return carryStyles(lines)
}

// trimRight removes trailing spaces, even if escape sequences follow them.
func trimRight(s string) string {
	if strings.IndexByte(s, ansi.ESC) < 0 {
		return strings.TrimRight(s, " ")
	}
	return ansi.Truncate(s, Width(strings.TrimRight(ansi.Strip(s), " ")), "")
}

// Split cuts text into pieces of at most w cells, not counting trailing spaces, unless a single character is wider than
// w. It cuts inside words, but respects punctuation as [BreakBefore] does.
func Split(text string, w int) (pieces []string) {
	for {
		limit := fittingLength(text, w)
		if limit == len(text) {
			return append(pieces, text)
		}
		end := BreakBefore(text, limit)
		pieces = append(pieces, text[:end])
		text = text[end:]
	}
}

// fittingLength returns the length of the start of text that fits in w cells, with the spaces that follow it. That
// includes at least one character.
func fittingLength(text string, w int) int {
	used := 0
	for i := 0; i < len(text); {
		cluster, width := nextCluster(text[i:])
		if used+width > w && used > 0 && width > 0 && cluster != " " {
			return i
		}
		i += len(cluster)
		used += width
	}
	return len(text)
}

// carryStyles closes any style that is open at the end of a line and reopens it on the next. It assumes that styles do
// not nest.
func carryStyles(lines []string) []string {
	open := ""
	for i := range lines {
		lines[i], open = open+lines[i], ""
		if at := strings.LastIndex(lines[i], "\x1b["); at >= 0 {
			if style, _ := nextCluster(lines[i][at:]); style != termtext.Reset {
				lines[i], open = lines[i]+termtext.Reset, style
			}
		}
	}
	return lines
}

// SentenceEnds returns the byte offset of the end of each sentence in text, except for the last sentence.
func SentenceEnds(text string) (ends []int) {
	for i, r := range text {
		if end := i + utf8.RuneLen(r); end < len(text) && (r == '。' || r == '.' && text[end] == ' ') {
			ends = append(ends, end)
		}
	}
	return ends
}

// WrapWithin wraps text into at most h lines, provided that w and h are positive. Text that does not fit is elided after
// the last complete sentence, or within the first sentence if even that is too long.
func WrapWithin(text string, w, h int, ellipsis string) []string {
	lines := Wrap(text, w)
	if len(lines) <= h || h <= 0 || w <= 0 {
		return lines
	}
	ellipsis = " " + ellipsis
	for _, end := range slices.Backward(SentenceEnds(text)) {
		if kept := Wrap(text[:end]+ellipsis, w); len(kept) <= h {
			return kept
		}
	}
	last := Wrap(lines[h-1], max(1, w-Width(ellipsis)))
	return append(lines[:h-1], last[0]+ellipsis)
}
