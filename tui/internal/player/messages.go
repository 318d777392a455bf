package player

import (
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/look"
)

var msg = i18n.Area("player")

// format formats a message from the player's catalogue. The pairs alternate between placeholder names and values.
func format(l *look.Look, key string, pairs ...string) string {
	return l.Transliterate(i18n.Format(msg.All(), key, pairs...))
}

func (m *Model) format(key string, pairs ...string) string { return format(m.look, key, pairs...) }

// A phrase is a text that is formatted whenever it is drawn, so that it follows the display language.
type phrase func() string

// phraseOf is like format, but returns a phrase.
func phraseOf(l *look.Look, key string, pairs ...string) phrase {
	return func() string { return format(l, key, pairs...) }
}
