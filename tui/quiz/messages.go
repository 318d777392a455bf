package quiz

import (
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/look"
)

var msg = i18n.Area("quiz")

// Format formats a message in the character set of l. The pairs alternate between placeholder names and values.
func Format(l *look.Look, key string, pairs ...string) string {
	return l.Transliterate(i18n.Format(msg.All(), key, pairs...))
}
