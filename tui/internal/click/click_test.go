package click

import (
	"testing"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/presentation/look"
)

func TestTargetsFollowTheirText(t *testing.T) {
	l := &look.Look{Signs: look.Unicode, MarksClicks: true}
	row := "锁 " + Key(l, "←", "back") + " " + Item(l, "menu", 12, "一二三四五六")
	lines := look.Beside(l.FitAll(nil, 2, 3), l.Box("", []string{row}, 17, 3, false)) // which cuts the item
	targets := Extract(lines)
	if want := "  │锁 back 一二三…│"; lines[1] != want {
		t.Fatalf("got the line %q, want %q", lines[1], want)
	}
	for x, want := range map[int]any{5: nil, 6: "left", 9: "left", 10: nil, 11: Hit{"menu", 12, 0}, 16: Hit{"menu", 12, 5}, 18: nil} {
		var got any
		switch msg := targets.Translate(tea.MouseClickMsg{X: x, Y: 1, Button: tea.MouseLeft}).(type) {
		case tea.KeyPressMsg:
			got = msg.String()
		case Hit:
			got = msg
		}
		if got != want {
			t.Errorf("a click in column %d gives %v, want %v", x, got, want)
		}
	}
	release := tea.MouseReleaseMsg{X: 6, Y: 1, Button: tea.MouseLeft}
	if got := targets.Translate(release); got != tea.Msg(release) {
		t.Errorf("releasing the button gives %v", got)
	}
}

func TestNoMarks(t *testing.T) {
	if got := Key(&look.Look{}, "q", "quit"); got != "quit" {
		t.Errorf("a look without marks draws %q", got)
	}
	if got := Disable([]string{Key(&look.Look{MarksClicks: true}, "q", "quit")}); got[0] != "quit" {
		t.Errorf("a disabled target is %q", got)
	}
}
