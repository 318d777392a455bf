package teatest

import "testing"

func TestLayoutFlaws(t *testing.T) {
	const top, bottom = "header\n╭ why ────────────────────────────╮\n", "╰─────────────────────────────────╯\n"
	const cut, whole = "│ Press G to finish, or Enter to  │\n", "│ Press G to finish, or Enter.    │\n"
	const empty = "│                                 │\n"
	for name, c := range map[string]struct {
		screen string
		flaws  int
	}{
		"whole":                {top + whole + bottom + "\n\nkeys", 0},
		"blank in a frame":     {top + whole + empty + empty + empty + bottom + "keys", 0},
		"blank band":           {top + whole + bottom + "\n \n\n\nkeys", 1},
		"blank at the top":     {"header\n\npicture\nkeys", 1},
		"cut":                  {top + cut + bottom + "keys", 1},
		"cut with a mark":      {top + "│ Press G to finish, or Enter to …│\n" + bottom + "keys", 0},
		"cut where it scrolls": {top + cut + "╰─────────────────── 1–1 of 2 ↓ ─╯\nkeys", 0},
	} {
		if got := LayoutFlaws(c.screen); len(got) != c.flaws {
			t.Errorf("%s: got %q, want %d flaws", name, got, c.flaws)
		}
	}
}
