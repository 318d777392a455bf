package termtext

import (
	"fmt"
	"strings"
	"unicode"
)

// FindUnprintable returns a description and the byte offset of the first character in text that a terminal would
// interpret instead of displaying. The description is "" if there is none. Such characters are control characters other
// than newline and tab, invisible characters that break lines or change the text direction, and invalid UTF-8.
// Scenarios and trace files must not contain them.
func FindUnprintable(text string) (description string, offset int) {
	for offset, r := range text {
		switch {
		case r == '\n' || r == '\t':
		case r == unicode.ReplacementChar && !strings.HasPrefix(text[offset:], string(r)):
			return "bytes that are not UTF-8", offset
		case r == '\ufeff' || unicode.In(r, unicode.Cc, unicode.Zl, unicode.Zp, unicode.Bidi_Control):
			return fmt.Sprintf("the control character %U", r), offset
		}
	}
	return "", 0
}
