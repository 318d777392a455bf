package keys

import (
	"slices"
	"testing"
)

// secondMeanings returns the bindings that give one of the twelve keys another action, without an excuse.
func secondMeanings(s *Screen) (found []Binding) {
	for _, b := range s.All() {
		differs := func(c Binding) bool { return c.Action != b.Action && slices.Contains(b.Keys, c.Keys[0]) }
		if slices.ContainsFunc(Core, differs) && !b.IsRow && b.Exception == "" {
			found = append(found, b)
		}
	}
	return found
}

func TestCoreKeysHaveOneMeaning(t *testing.T) {
	if len(Core) != 12 {
		t.Errorf("there are %d core keys, want 12", len(Core))
	}
	for _, s := range Screens() {
		for _, b := range secondMeanings(s) {
			t.Errorf("%s binds %v to %s", s.Name, b.Keys, b.Action)
		}
	}
	for _, wrong := range []Binding{bind(Previous, "left", "h"), bind(Hint, "?"), bind(Finale, "f"), bind(NextPane, Digits)} {
		if secondMeanings(&Screen{Base: &Screen{Bindings: []Binding{wrong}}}) == nil {
			t.Errorf("%v is accepted", wrong)
		}
	}
}

func TestExceptionsAreFew(t *testing.T) {
	var got []string
	for _, s := range Screens() {
		for _, b := range s.All() {
			if b.Exception != "" {
				got = append(got, s.Name+" "+string(b.Action))
			}
		}
	}
	if want := []string{"moves server", "editor menu", "page-moves server"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestScreensAreConsistent(t *testing.T) {
	for _, s := range Screens() {
		if Named(s.Name) != s {
			t.Errorf("two screens are named %s", s.Name)
		}
		for _, b := range s.Bindings {
			for _, key := range b.Keys {
				if got := s.ActionOf(key); got != b.Action {
					t.Errorf("%s binds %s to both %s and %s", s.Name, key, got, b.Action)
				}
			}
		}
		for _, a := range s.Bar {
			if s.Key(a) == "" {
				t.Errorf("the bar of %s names %s, which has no key", s.Name, a)
			}
		}
		if !s.IsTyped && s != Everywhere && s.ActionOf("?") != Help {
			t.Errorf("%s has no help", s.Name)
		}
	}
}

func TestActionOf(t *testing.T) {
	for _, c := range []struct {
		screen *Screen
		key    string
		want   Action
	}{
		{Player, "space", Play},
		{Player, "3", None},
		{Player, "l", None},
		{Challenge, "7", Choose},
		{Challenge, "0", None},
		{Summary, "m", Exercise},
		{Summary, "b", Branches},
	} {
		if got := c.screen.ActionOf(c.key); got != c.want {
			t.Errorf("%s on %s = %q, want %q", c.key, c.screen.Name, got, c.want)
		}
	}
}

func TestExpandReferences(t *testing.T) {
	for text, want := range map[string]string{
		"{key.player.edit} or {key.player.back}":     "E or Esc",
		"{key.editor.run}, {key.editor.word-left}":   "Ctrl-S, Alt-←",
		"{key} {key.player.nothing} {key.task.edit}": "{key} {key.player.nothing} E",
		"{key.nowhere.edit} {key.":                   "{key.nowhere.edit} {key.",
		"{key.player.edit":                           "{key.player.edit",
	} {
		if got := ExpandReferences(text); got != want {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}

func FuzzExpandReferences(f *testing.F) {
	f.Add("Press {key.player.edit}, or {key.{key.board.values}}.")
	f.Fuzz(func(t *testing.T, text string) {
		if got := ExpandReferences(text); len(got) > len(text) {
			t.Errorf("%q grows to %q", text, got)
		}
	})
}
