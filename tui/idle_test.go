package tui

import (
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
)

// Outside playback, no timers keep running: the commands that a key starts always terminate.
func TestNoTimersWhenIdle(t *testing.T) {
	tier.Slow(t)
	d := startBrowser(t, Options{NoQuiz: true})
	press := func(key, want string) {
		t.Helper()
		_, cmd := d.App.Update(uitest.Key(key))
		pending := []tea.Cmd{cmd}
		for n := 0; n < len(pending); n++ {
			if n > 1000 {
				t.Fatalf("the commands of %q do not terminate:\n%s", key, uitest.Plain(d.View()))
			}
			if pending[n] == nil {
				continue
			}
			switch msg := pending[n]().(type) {
			case nil:
			case tea.BatchMsg:
				pending = append(pending, msg...)
			default:
				_, next := d.App.Update(msg)
				pending = append(pending, next)
			}
		}
		if screen := uitest.Plain(d.View()); !strings.Contains(screen, want) {
			t.Fatalf("after %q there is no %q:\n%s", key, want, screen)
		}
	}
	press("enter", "The herd")
	for _, faster := range []string{"×2", "×4", "×8", "×16"} {
		press("+", faster)
	}
	press(" ", "HERD EFFECT")
	press("/", "╭ filter")
	press("esc", "The herd")
	press("g", "step 1/")
	press("f", "c1 arrives")
	press("s", "crash zk")
	press("enter", "New branch: ")
	press("c", "crash")
}
