package library

import (
	"fmt"
	"path/filepath"
	"slices"
	"testing"

	"lockstep/internal/course/catalog"
	"lockstep/internal/course/progress"
	"lockstep/scenarios"
)

// The overview shows the terms learned so far and selects a learning path, which persists across sessions.
func TestSelectLearningPath(t *testing.T) {
	file := filepath.Join(t.TempDir(), "progress.json")
	open := func() *driver { return &driver{t, newBrowser(t, Options{Progress: progress.Open(file)}, 80, 24), nil} }
	d := open()
	d.MarkFinished("herd")
	d.press("m", "╭─ Waiting for a lock      ✓··", "Herd effect", "-Predecessor watch", "1  One hour, if you are new to distributed locks: 1 of 21 items done")
	d.press("2", "Twenty minutes: 0 of 7 items done", "▸ · Session expiry", "-The herd")
	d.press("/", "lessons: ")
	for _, c := range "herd" {
		d.press(string(c))
	}
	d.check("herd", "✓ The herd") // the filter also finds lessons outside the path
	d.press("esc", "-The herd")

	d = open()
	d.check("the next time", "Twenty minutes: 0 of 7 items done")
	if next := d.LearningPath().After("session-expiry"); next != "former-session" {
		t.Errorf("after session-expiry comes %q", next)
	}
	d.press("m")
	d.press("0", fmt.Sprintf("1 of %d lessons done", len(scenarios.Names())), "✓ The herd")
}

// Learning paths contain only existing lessons, in teaching order.
func TestLearningPathOrder(t *testing.T) {
	for _, lp := range catalog.LearningPaths {
		before := -1
		for _, lesson := range lp.Lessons {
			at := slices.Index(scenarios.Names(), lesson)
			if at <= before {
				t.Errorf("%s: %s is lesson %d, after %d", lp.Title, lesson, at, before)
			}
			before = at
		}
	}
}

// Callers pass the selected path's Lessons to scenarios.Lesson, so they must not include activities.
func TestSelectedPathListsOnlyLessons(t *testing.T) {
	m := newBrowser(t, Options{}, 80, 24)
	for i, want := range catalog.LearningPaths {
		m.selectPath(i + 1)
		if got := m.LearningPath().Lessons; !slices.Equal(got, want.Lessons) || len(m.visible) != len(want.Items()) {
			t.Errorf("%s has the lessons %q and shows %d entries; want %q and %d", want.Title, got, len(m.visible), want.Lessons, len(want.Items()))
		}
	}
}
