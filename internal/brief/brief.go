// Package brief shortens the names and texts that a recipe has chosen, so that they fit into a sentence.
package brief

import (
	"strings"

	"lockstep/internal/i18n"
	"lockstep/trace/story"
)

// Name returns the short name of a znode or key. A long one loses its middle, and so keeps its sequence number.
func Name(path string) string {
	const head, tail = 14, 14
	name := []rune(story.ShortName(path))
	if len(name) > head+tail+1 {
		return string(name[:head]) + "…" + string(name[len(name)-tail:])
	}
	return string(name)
}

// Text shortens a text that a recipe or a scenario has chosen, so that it fits into a sentence.
func Text(text string) string { return Limit(text, 24, 160) }

// Limit returns the start of a text, with an ellipsis if it has more words or runes than allowed.
func Limit(text string, maxWords, maxRunes int) string {
	words := strings.Fields(text)
	short := []rune(strings.Join(words[:min(len(words), maxWords)], " "))
	if len(words) > maxWords || len(short) > maxRunes {
		return string(short[:min(len(short), maxRunes)]) + "…"
	}
	return string(short)
}

// FirstLine returns the first line of a text. For an error, that omits the code that it quotes.
func FirstLine(text string) string {
	line, _, _ := strings.Cut(text, "\n")
	return line
}

// Error returns an English error message in the display language, short and without a final period.
func Error(english string) string {
	return strings.TrimRight(Text(i18n.Reason(english)), ".。")
}
