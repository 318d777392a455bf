package tui

import (
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/course"
	"lockstep/internal/presentation/look"
	"lockstep/internal/repotest/uitest"
)

// clickOn clicks on the start of the last occurrence of a text, and then checks that the screen contains want.
func (d *driver) clickOn(text, want string) {
	d.Helper()
	screen := uitest.Plain(d.View())
	i := strings.LastIndex(screen, text)
	if i < 0 {
		d.Fatalf("there is no %q to click on:\n%s", text, screen)
	}
	lineStart := strings.LastIndex(screen[:i], "\n") + 1
	d.send(tea.MouseClickMsg{X: look.Width(screen[lineStart:i]), Y: strings.Count(screen[:i], "\n"), Button: tea.MouseLeft})
	if screen := uitest.Plain(d.View()); !strings.Contains(screen, want) {
		d.Fatalf("after a click on %q there is no %q:\n%s", text, want, screen)
	}
}

// eachLook runs a test with and without colors, because a button is drawn differently in each.
func eachLook(t *testing.T, test func(*testing.T, Options)) {
	for name, l := range map[string]*look.Look{"plain": nil, "colors": uitest.ColourLook(look.DarkBackground)} {
		t.Run(name, func(t *testing.T) {
			opts := freshHome(t)
			opts.Look = l
			test(t, opts)
		})
	}
}

func TestKeyBarIsClickable(t *testing.T) {
	eachLook(t, func(t *testing.T, opts Options) {
		d := startBrowser(t, opts)
		d.send(size(120, 30))
		for _, c := range []struct{ on, want string }{
			{"e parameters", "▸ n       = 5"}, {"esc back", "enter start"}, {"↑/", "▸ · The herd"}, {"↓ select", "▸ · The queue"},
			{"↑/", "▸ · The herd"}, {"m map", "learning paths"}, {"0  All lessons", "enter start"},
			{"enter start", "step 1/"}, {"→ step", "step 2/"}, {"←/", "step 1/"},
			{"f what if", "c1 arrives"}, {"esc close", "→ step"}, {"tab more panes", "╭ ▸ queue"},
			{"→ next", "step 2/"}, {"back", "step 1/"}, {"esc close", "→ step"}, {"s code", "def acquire"},
			{"E edit", "ctrl+s save"}, {"ctrl+f functions", "↑/↓ scroll"}, {"esc back", "ctrl+s save"},
			{"esc menu", "keep editing"}, {"leave the editor", "→ next"},
			{"q leave", "enter start"},
		} {
			d.clickOn(c.on, c.want)
		}
	})
}

func TestCourseAndGameAreClickable(t *testing.T) {
	eachLook(t, func(t *testing.T, opts Options) {
		d := startCourse(t, opts)
		d.clickOn("Races in the queue", "in this chapter")
		d.clickOn("Miss the wakeup", "Start: Miss the wakeup")
		d.clickOn("m chapters", "or go straight to")
		d.clickOn("lock queue", "step 1/")
		d.clickOn("q leave", "or go straight to")
		d.clickOn("Start the course", "your move")
		d.clickOn("c2: read the balance", "1. c2 reads")
		d.clickOn("c1: read the balance", "2. c1 reads")
		d.clickOn("c1: write", "3. c1 writes")
		d.clickOn("c2: write", "DEPOSIT LOST")
		d.clickOn("c1 reads", "▸ 2. c1 reads")
		d.clickOn(course.ContinueLabel(), "Start: Build a tree")
		d.clickOn("Start: Build a tree", "Step 1 of")
		d.clickOn("hint if stuck", "> hint")
	})
}

func TestClickMovesTheEditorsCursor(t *testing.T) {
	d := startAt(t, freshHome(t), "fix.crash-persistent")
	d.clickOn("PERSISTENT)", "ctrl+s save")
	d.expectAfter(`"lock-node", xPERSISTENT)`, "x")
	d.clickOn("def release", "ctrl+s save")
	d.expectAfter("ydef release", "y")
}

func TestCoveredTargetsAreNotClickable(t *testing.T) {
	d := startCourse(t, Options{})
	d.send(tea.WindowSizeMsg{Width: 120, Height: 36})
	d.press("f1", "Twelve keys")
	d.clickOn("7 Your own lock", "Twelve keys")
	d.press("esc", "or go straight to")
}
