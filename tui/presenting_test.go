package tui

import (
	"strings"
	"testing"
)

// presentLesson opens a lesson as the only screen, without its quiz.
func presentLesson(t *testing.T, lesson string, w, h int) *driver {
	plan, err := bindLesson(lesson)
	if err != nil {
		t.Fatal(err)
	}
	d := &driver{T: t, App: Play(t.Context(), plan, lesson, Options{Seed: 1, NoQuiz: true})}
	d.send(size(w, h))
	d.runCmd(d.Init())
	return d
}

// Presentation remotes send PgDn and PgUp.
func TestPageKeysStepWithNothingToScroll(t *testing.T) {
	for _, c := range []struct{ item, before, page, arrow string }{
		{"watch.herd", "", "pgdown", "right"},
		{"watch.herd", "right", "pgup", "left"},
		{"watch.herd", "T", "pgdown", "right"},
		{"watch.herd", "s", "pgdown", "right"},
		{"watch.herd", "G", "pgup", "left"},
		{"watch.herd", "c", "pgdown", "right"},
		{"watch.herd", "q", "pgdown", "right"},
		{"watch.herd", "q m", "pgdown", "right"},
		{"break.no-lock", "1 2 1 2", "pgup", "left"},
		{"fix.crash-persistent", "ctrl+s", "pgup", "left"},
	} {
		screensAround := func(key string) (before, after string) {
			d := openItem(t, c.item)
			d.send(size(160, 60))
			d.pressEach(c.before)
			before = d.screen()
			d.press(key)
			return before, d.screen()
		}
		before, want := screensAround(c.arrow)
		if _, got := screensAround(c.page); got != want || got == before {
			t.Errorf("%v: got\n%s\nwant\n%s", c, got, want)
		}
	}
}

func TestSidePanesListThreeEntries(t *testing.T) {
	d := presentLesson(t, "session-expiry", 120, 30)
	for range 10 {
		d.press("right")
		if strings.Contains(d.screen(), "… 2 more") {
			t.Fatalf("a pane shows one of three entries:\n%s", d.screen())
		}
	}
}

func TestZoomFillsTallWindow(t *testing.T) {
	d := presentLesson(t, "queue", 230, 60)
	d.expectAfter("HOLDER", "right", "right", "right", "z")
	blank := 0
	for line := range strings.Lines(d.screen()) {
		if strings.TrimSpace(line) == "" {
			blank++
		}
	}
	if blank > 3 {
		t.Errorf("%d lines are blank:\n%s", blank, d.screen())
	}
}

func TestTooSmallWindowNamesKeyThatLeaves(t *testing.T) {
	d := presentLesson(t, "queue", 50, 10)
	d.expectText("q leave")
	if d.press("q"); !d.quit {
		t.Errorf("q does not leave:\n%s", d.screen())
	}
}
