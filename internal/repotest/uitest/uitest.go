// Package uitest provides helpers for testing screens: recording lessons, simulating key presses and extracting plain
// text.
package uitest

import (
	"context"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/x/ansi"

	"lockstep/internal/repotest/teatest"
	"lockstep/internal/text/termtext"
	"lockstep/scenarios"
)

// Record runs a lesson and returns the recording. The params alternate between parameter names and values.
func Record(t testing.TB, lesson string, params ...string) *scenarios.Recording {
	t.Helper()
	s, err := scenarios.Lesson(lesson)
	if err != nil {
		t.Fatal(err)
	}
	return RecordScenario(t, s, params...)
}

// RecordEdition is like [Record] for one edition of the lesson, whose events and steps never change.
func RecordEdition(t testing.TB, lesson string, edition int, params ...string) *scenarios.Recording {
	t.Helper()
	s, err := scenarios.LessonEdition(lesson, edition)
	if err != nil {
		t.Fatal(err)
	}
	return RecordScenario(t, s, params...)
}

// RecordScenario is like [Record], but takes a scenario.
func RecordScenario(t testing.TB, s *scenarios.Scenario, params ...string) *scenarios.Recording {
	t.Helper()
	values := map[string]string{}
	for i := 0; i+1 < len(params); i += 2 {
		values[params[i]] = params[i+1]
	}
	p, err := s.Bind(values)
	if err != nil {
		t.Fatal(err)
	}
	r, err := scenarios.Record(context.Background(), p, 1, nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// Plain returns a screen without escape sequences and trailing spaces.
func Plain(screen string) string {
	lines := strings.Split(ansi.Strip(screen), "\n")
	for i, l := range lines {
		lines[i] = strings.TrimRight(l, " ")
	}
	return strings.Join(lines, "\n")
}

// WithCursor is like [Plain], but draws "│" where the terminal shows its cursor. The screen must mark its clicks.
func WithCursor(screen string) string {
	return Plain(strings.ReplaceAll(screen, termtext.Caret, "│"))
}

// CheckSize fails the test unless the screen has exactly h lines of w cells each. It does not measure with the code
// that draws screens.
func CheckSize(t interface {
	Helper()
	Fatalf(string, ...any)
}, screen string, w, h int) {
	t.Helper()
	lines := strings.Split(termtext.WithoutMarks(screen), "\n")
	if h == 0 && screen == "" {
		return
	}
	if len(lines) != h {
		t.Fatalf("%d lines, want %d:\n%s", len(lines), h, screen)
	}
	for i, l := range lines {
		if got := teatest.Width(l); got != w {
			t.Fatalf("line %d is %d cells wide, want %d: %q", i, got, w, l)
		}
	}
}

// Key returns the message for the key with the given Bubble Tea name. Any other string is treated as typed text.
func Key(name string) tea.KeyPressMsg { return teatest.Key(name) }
