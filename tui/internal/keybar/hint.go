package keybar

import (
	"regexp"
	"strings"

	"lockstep/tui/internal/chrome"
	"lockstep/tui/internal/click"
	"lockstep/tui/internal/keyname"
	"lockstep/tui/look"
)

// Hint draws a key and its label as a click target. In a list of keys such as "←/→", each is a target, and the label
// belongs to the last. A word that is no key, such as a command of the shell, sends a [click.Hit] with that word.
func Hint(l *look.Look, h look.KeyHint) string {
	label := l.Paint(look.Faint, l.Transliterate(h.Label))
	if h.Key == "" {
		return label
	}
	keys := splitKeys(l.Transliterate(h.Key))
	for i, key := range keys {
		text := l.Paint(look.Key, key)
		if i == len(keys)-1 {
			text += " " + label
		}
		keys[i] = click.Key(l, key, text)
	}
	return strings.Join(keys, l.Paint(look.Key, "/"))
}

func splitKeys(keys string) []string {
	if keys == "/" {
		return []string{keys}
	}
	return strings.Split(keys, "/")
}

// Join draws hints on one line.
func Join(l *look.Look, hints ...look.KeyHint) string {
	drawn := make([]string, len(hints))
	for i, hint := range hints {
		drawn[i] = Hint(l, hint)
	}
	return strings.Join(drawn, "  ")
}

// button draws the hint for Enter as the screen's filled button. Its padding is also the bar's margin.
func button(l *look.Look, h look.KeyHint) string {
	return click.Key(l, h.Key, chrome.Fill(l, look.Voice, " "+h.Key+" "+l.Transliterate(h.Label)+" "))
}

var hintSeparator = regexp.MustCompile(` {2,}`)

// Parse returns the hints of messages such as "y yes   esc no". A part that does not start with a key is only a label.
func Parse(messages ...string) (hints []look.KeyHint) {
	for _, message := range messages {
		for _, part := range hintSeparator.Split(message, -1) {
			keys, label, _ := strings.Cut(part, " ")
			if _, isKey := keyname.Parse(splitKeys(keys)[0]); isKey {
				hints = append(hints, look.KeyHint{Key: keys, Label: label})
			} else if part != "" {
				hints = append(hints, look.KeyHint{Label: part})
			}
		}
	}
	return hints
}
