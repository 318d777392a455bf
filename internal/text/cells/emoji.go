package cells

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/charmbracelet/x/ansi"

	"lockstep/internal/text/termtext"
)

// emojiJoiners holds the runes that combine several others into one emoji, or change its width.
var emojiJoiners = &unicode.RangeTable{
	R16: []unicode.Range16{
		{Lo: 0x200d, Hi: 0x200d, Stride: 1}, // zero-width joiner
		{Lo: 0x20e3, Hi: 0x20e3, Stride: 1}, // keycap
		{Lo: 0xfe0e, Hi: 0xfe0f, Stride: 1}, // text and emoji presentation
	},
	R32: []unicode.Range32{
		{Lo: 0x1f1e6, Hi: 0x1f1ff, Stride: 1}, // the letters of flags
		{Lo: 0x1f3fb, Hi: 0x1f3ff, Stride: 1}, // skin tones
	},
}

func isEmojiJoiner(r rune) bool { return r >= 0x200d && unicode.Is(emojiJoiners, r) }

// SimplifyEmoji replaces each emoji sequence with its first character, padded to the [Width] of the sequence. Terminals
// and libraries disagree about the width of a sequence, and a line that is too wide for the terminal garbles the screen.
func SimplifyEmoji(text string) string {
	if !strings.ContainsFunc(text, isEmojiJoiner) {
		return text
	}
	var simple strings.Builder
	for text != "" {
		cluster, _ := nextCluster(text)
		text = text[len(cluster):]
		if strings.ContainsFunc(cluster, isEmojiJoiner) {
			cluster = simplify(cluster)
		}
		simple.WriteString(cluster)
	}
	return simple.String()
}

// Truncate is like [ansi.Truncate], but measures emoji and control characters as [Width] does.
func Truncate(line string, w int, mark string) string {
	return ansi.Truncate(SimplifyEmoji(termtext.EscapeLine(line)), w, mark)
}

// TruncateLeft removes the first n cells of a line, as [Truncate] removes the last.
func TruncateLeft(line string, n int) string {
	return ansi.TruncateLeft(SimplifyEmoji(termtext.EscapeLine(line)), n, "")
}

func simplify(sequence string) string {
	width := ansi.StringWidth(sequence)
	first, _ := utf8.DecodeRuneInString(sequence)
	if isEmojiJoiner(first) || Width(string(first)) > width {
		return strings.Repeat(string(utf8.RuneError), width)
	}
	return Pad(string(first), width)
}
