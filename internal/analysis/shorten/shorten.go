// Package shorten shortens the names and texts that a recipe has chosen, so that they fit into a sentence.
package shorten

import (
	"strings"

	"lockstep/internal/annotation/recipelog"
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

// Error returns the reason for a failure in the display language, short and without a final period; see [i18n.Reason].
func Error(english string) string { return clause(i18n.Reason(english)) }

// Diagnostic is like [Error] for a text that no user has written, such as a recipe's runtime error.
func Diagnostic(english string) string { return clause(i18n.Diagnostic(english)) }

// Returned returns the error with which a recipe's function has ended, in the form of [Error].
func Returned(a recipelog.Aside) string {
	if a.Halts {
		return Diagnostic(a.Text)
	}
	return Error(a.Text)
}

func clause(text string) string {
	return strings.TrimRight(Text(text), ".。")
}
