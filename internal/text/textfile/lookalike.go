package textfile

import (
	"cmp"
	"fmt"
	"strings"
	"unicode"
)

// A Lookalike is a character that a word processor, web page or input method
// produces in place of an ASCII one.
type Lookalike struct {
	Rune  rune
	Name  string
	ASCII string // the intended text; empty for an invisible character
}

var punctuationNames = map[string]string{":": "colon", ",": "comma", ";": "semicolon", "(": "parenthesis", ")": "parenthesis"}

// LookalikeOf returns the description of r, and reports whether r is a lookalike.
func LookalikeOf(r rune) (Lookalike, bool) {
	l := Lookalike{Rune: r}
	in := func(set string) bool { return strings.ContainsRune(set, r) }
	switch {
	case r <= unicode.MaxASCII:
	case in("\u00a0\u2007\u202f"):
		l.Name, l.ASCII = "no-break space", " "
	case r == '\u3000':
		l.Name, l.ASCII = "full-width space", " "
	case unicode.Is(unicode.Zs, r):
		l.Name, l.ASCII = "typographic space", " "
	case unicode.Is(unicode.Cf, r):
		l.Name = "invisible character"
	case in("“”„"):
		l.Name, l.ASCII = "curly quote", `"`
	case in("‘’‚"):
		l.Name, l.ASCII = "curly quote", "'"
	case in("‐‑‒–—−"):
		l.Name, l.ASCII = "typographic dash", "-"
	case r == '、':
		l.Name, l.ASCII = "ideographic comma", ","
	case r == '。':
		l.Name, l.ASCII = "ideographic full stop", "."
	case r == '【':
		l.Name, l.ASCII = "full-width bracket", "["
	case r == '】':
		l.Name, l.ASCII = "full-width bracket", "]"
	case r >= '！' && r <= '～':
		l.ASCII = string(r - '！' + '!')
		l.Name = "full-width " + cmp.Or(punctuationNames[l.ASCII], "character")
	}
	return l, l.Name != ""
}

// FindLookalike returns the first lookalike in text and its index in runes. The index is -1 if there is none.
func FindLookalike(text string) (Lookalike, int) {
	for i, r := range []rune(text) {
		if l, ok := LookalikeOf(r); ok {
			return l, i
		}
	}
	return Lookalike{}, -1
}

// Message returns a diagnostic that names the character and its replacement.
func (l Lookalike) Message() string {
	switch l.ASCII {
	case "":
		return fmt.Sprintf("unexpected %s (%U); delete it", l.Name, l.Rune)
	case " ":
		return fmt.Sprintf("unexpected %s (%U); replace it with an ordinary space", l.Name, l.Rune)
	case `"`, "'":
		return fmt.Sprintf("unexpected %s %c (%U); replace it with a straight quote (%s)", l.Name, l.Rune, l.Rune, l.ASCII)
	}
	return fmt.Sprintf("unexpected %s %c (%U); replace it with an ASCII %q", l.Name, l.Rune, l.Rune, l.ASCII)
}
