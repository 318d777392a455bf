package termtext

import (
	"strconv"
	"strings"
	"unicode/utf8"
)

const (
	esc = '\x1b'
	del = '\x7f'
)

// Escape makes the control characters and the invalid UTF-8 in text visible. It keeps newlines, tabs and sealed
// sequences. Escaping twice gives the same result as escaping once.
//
// The characters that a JSON encoder leaves unescaped get the form \uXXXX, so escaped JSON decodes to the same value.
func Escape(text string) string {
	var escaped strings.Builder
	for {
		at := indexControl(text)
		if at < 0 {
			break
		}
		_, size := utf8.DecodeRuneInString(text[at:])
		escaped.WriteString(text[:at])
		escaped.WriteString(visibleForm(text[at : at+size]))
		text = text[at+size:]
	}
	if escaped.Len() == 0 {
		return text
	}
	return escaped.String() + text
}

// EscapeLine is like [Escape] for text that must stay on one line of a screen. Each newline or tab becomes a space.
func EscapeLine(text string) string {
	text = strings.ReplaceAll(Escape(text), "\n", " ")
	return strings.ReplaceAll(text, "\t", " ")
}

// indexControl returns the offset of the first character that [Escape] replaces, or -1 if there is none.
func indexControl(text string) int {
	for at := 0; at < len(text); {
		if c := text[at]; ' ' <= c && c < del {
			at++
			continue
		}
		if size := SealedLen(text[at:]); size > 0 {
			at += size
			continue
		}
		r, size := utf8.DecodeRuneInString(text[at:])
		isInvalid := r == utf8.RuneError && size == 1
		if isInvalid || isControl(r) {
			return at
		}
		at += size
	}
	return -1
}

// isControl reports whether a terminal would act on r instead of showing it. These are the characters that
// FindUnprintable finds. They are listed here because its Unicode tables are too slow for every frame.
func isControl(r rune) bool {
	switch {
	case r == '\n', r == '\t':
		return false
	case r < ' ', del <= r && r <= '\u009f': // C0, DEL and C1
		return true
	case r == '\u061c', r == '\u200e', r == '\u200f': // marks of the text's direction
		return true
	case '\u202a' <= r && r <= '\u202e', '\u2066' <= r && r <= '\u2069': // overrides and isolates of the direction
		return true
	case r == '\u2028', r == '\u2029': // separators of lines and paragraphs
		return true
	}
	return r == '\ufeff' // byte order mark
}

// visibleForm returns one control character or invalid byte as a Go string literal would write it.
func visibleForm(character string) string {
	if character[0] == del {
		return `\u007f` // JSON has no \x7f
	}
	return strings.Trim(strconv.QuoteToASCII(character), `"`)
}
