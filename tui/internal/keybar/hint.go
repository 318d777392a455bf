package keybar

import (
	"strings"

	"lockstep/internal/presentation/keytext"
	"lockstep/internal/presentation/look"
	"lockstep/internal/text/keys"
	"lockstep/tui/internal/chrome"
	"lockstep/tui/internal/click"
)

// Hint draws a key and its label as a click target. In a list of keys such as "←/→", each is a target, and the label
// belongs to the last. A word that is no key, such as a command of the shell, sends a [click.Hit] with that word.
func Hint(l *look.Look, h look.KeyHint) string {
	label := l.Paint(look.Faint, l.Transliterate(h.Label))
	if h.Key == "" {
		return label
	}
	names := splitKeys(l.Transliterate(h.Key))
	for i, key := range names {
		text := l.Paint(look.Key, key)
		if i == len(names)-1 {
			text += " " + label
		}
		names[i] = click.Key(l, key, text)
	}
	return strings.Join(names, l.Paint(look.Key, "/"))
}

func splitKeys(list string) []string {
	if list == "/" {
		return []string{list}
	}
	return strings.Split(list, "/")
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

// For returns the hint for an action of a screen.
func For(s *keys.Screen, a keys.Action) look.KeyHint { return look.KeyHint(keytext.HintFor(s, a)) }

// ForPair returns one hint for an action and its opposite.
func ForPair(s *keys.Screen, a keys.Action) look.KeyHint { return look.KeyHint(keytext.PairFor(s, a)) }

// Labelled returns the hint for an action, with a label that depends on the situation.
func Labelled(s *keys.Screen, a keys.Action, label string) look.KeyHint {
	return look.KeyHint{Key: keys.InBar(s.Key(a)), Label: label}
}

// Hints returns the hints for several actions of a screen.
func Hints(s *keys.Screen, actions ...keys.Action) (hints []look.KeyHint) {
	for _, a := range actions {
		hints = append(hints, For(s, a))
	}
	return hints
}

// Of returns the hints of a screen's usual bar.
func Of(s *keys.Screen) []look.KeyHint { return Hints(s, s.Bar...) }
