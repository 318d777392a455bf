// Package uitest provides helpers for testing screens: recording lessons, simulating key presses and extracting plain
// text. It is intended for Lockstep's own use.
package uitest

import (
	"context"
	"strings"
	"testing"

	tea "github.com/charmbracelet/bubbletea"
	"github.com/charmbracelet/x/ansi"

	"lockstep/internal/cells"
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

// CheckSize fails the test unless the screen has exactly h lines of w cells each.
func CheckSize(t interface {
	Helper()
	Fatalf(string, ...any)
}, screen string, w, h int) {
	t.Helper()
	lines := strings.Split(screen, "\n")
	if h == 0 && screen == "" {
		return
	}
	if len(lines) != h {
		t.Fatalf("%d lines, want %d:\n%s", len(lines), h, screen)
	}
	for i, l := range lines {
		if got := cells.Width(l); got != w {
			t.Fatalf("line %d is %d cells wide, want %d: %q", i, got, w, l)
		}
	}
}

var namedKeys = map[string]tea.KeyType{
	"enter": tea.KeyEnter, "esc": tea.KeyEsc, "tab": tea.KeyTab, "shift+tab": tea.KeyShiftTab, "left": tea.KeyLeft,
	"right": tea.KeyRight, "up": tea.KeyUp, "down": tea.KeyDown, "home": tea.KeyHome, "end": tea.KeyEnd,
	"pgup": tea.KeyPgUp, "pgdown": tea.KeyPgDown, "backspace": tea.KeyBackspace, " ": tea.KeySpace,
	"ctrl+u": tea.KeyCtrlU, "ctrl+c": tea.KeyCtrlC, "ctrl+s": tea.KeyCtrlS, "ctrl+z": tea.KeyCtrlZ, "ctrl+y": tea.KeyCtrlY,
	"ctrl+r": tea.KeyCtrlR, "ctrl+g": tea.KeyCtrlG, "ctrl+l": tea.KeyCtrlL, "ctrl+o": tea.KeyCtrlO,
}

// Key returns the message for the key with the given Bubble Tea name. Any other string is treated as typed text.
func Key(name string) tea.KeyMsg {
	if k, ok := namedKeys[name]; ok {
		if k == tea.KeySpace {
			return tea.KeyMsg{Type: k, Runes: []rune{' '}}
		}
		return tea.KeyMsg{Type: k}
	}
	return tea.KeyMsg{Type: tea.KeyRunes, Runes: []rune(name)}
}
