package story

import (
	"strings"

	"lockstep/internal/i18n"
	"lockstep/internal/record/recipelog"
)

// This file shortens the names and texts that a recipe has chosen, so that they fit into a sentence.

// ElidedName returns the short name of a znode or key. A long one loses its middle, and so keeps its sequence number.
func ElidedName(path string) string {
	const head, tail = 14, 14
	name := []rune(ShortName(path))
	if len(name) > head+tail+1 {
		return string(name[:head]) + "…" + string(name[len(name)-tail:])
	}
	return string(name)
}

// ShortText shortens a text that a recipe or a scenario has chosen, so that it fits into a sentence.
func ShortText(text string) string { return Truncate(text, 24, 160) }

// Truncate returns the start of a text, with an ellipsis if it has more words or runes than allowed.
func Truncate(text string, maxWords, maxRunes int) string {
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

// ShortError returns the reason for a failure in the display language, short and without a final period; see [i18n.Reason].
func ShortError(english string) string { return clause(i18n.Reason(english)) }

// ShortDiagnostic is like [ShortError] for a text that no user has written, such as a recipe's runtime error.
func ShortDiagnostic(english string) string { return clause(i18n.Diagnostic(english)) }

// ReturnedError returns the error with which a recipe's function has ended, in the form of [ShortError].
func ReturnedError(a recipelog.Aside) string {
	if a.Halts {
		return ShortDiagnostic(a.Text)
	}
	return ShortError(a.Text)
}

func clause(text string) string {
	return strings.TrimRight(ShortText(text), ".。")
}
