package tui

import (
	"strings"
	"testing"

	tea "github.com/charmbracelet/bubbletea"

	"lockstep/tui/look"
	"lockstep/tui/uitest"
)

func TestKeyAt(t *testing.T) {
	const line = "  → next  ← back  space play  锁  f break   esc back   any key back  enter or a number: it"
	for text, want := range map[string]string{
		"→": "right", "next": "right", "back": "left", "play": " ", "f br": "f", "reak": "f", "esc": "esc", "enter": "enter", "number": "enter",
		"锁": "", "any": "", "  → next": "",
	} {
		got, ok := keyAt(line, look.Width(line[:strings.Index(line, text)]))
		if ok != (want != "") || ok && got.String() != want {
			t.Errorf("a click on %q presses %q, %v, want %q", text, got, ok, want)
		}
	}
	if _, ok := keyAt(line, 500); ok {
		t.Error("a click outside the hints presses a key")
	}
}

// The key bar is clickable on every screen.
func TestKeyBarIsClickable(t *testing.T) {
	drv := startBrowser(t, Options{Seed: 1})
	for _, c := range []struct{ on, want string }{
		{"e parameters", "▸ n = 5"}, {"esc back", "enter start"}, {"enter start", "step 1/"}, {"→ next", "step 2/"}, {"← back", "step 1/"},
		{"f fault", "crash zk"}, {"esc back", "→ next"}, {"T view", "sequence diagram"}, {"T view", "topology"}, {"q leave", "enter start"},
	} {
		lines := strings.Split(uitest.Plain(drv.View()), "\n")
		last := len(lines) - 1
		i := strings.Index(lines[last], c.on)
		if i < 0 {
			t.Fatalf("there is no %q to click on:\n%s", c.on, strings.Join(lines, "\n"))
		}
		_, cmd := drv.Update(tea.MouseMsg{X: look.Width(lines[last][:i]), Y: last, Button: tea.MouseButtonLeft, Action: tea.MouseActionPress})
		drv.runCmd(cmd)
		if screen := uitest.Plain(drv.View()); !strings.Contains(screen, c.want) {
			t.Fatalf("after a click on %q there is no %q:\n%s", c.on, c.want, screen)
		}
	}
}
