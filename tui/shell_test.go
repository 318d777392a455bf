package tui

import (
	"path/filepath"
	"strings"
	"testing"

	tea "github.com/charmbracelet/bubbletea"

	"lockstep/scenarios"
	"lockstep/tui/progress"
	"lockstep/tui/uitest"
)

func TestTasksSaveProgress(t *testing.T) {
	file := filepath.Join(t.TempDir(), "progress.json")
	app, err := Browse(t.Context(), Options{Progress: file})
	if err != nil {
		t.Fatal(err)
	}
	d := &driver{T: t, App: app}
	d.send(tea.WindowSizeMsg{Width: 80, Height: 24})
	expect := func(want string, keys ...string) {
		t.Helper()
		for _, key := range keys {
			d.send(uitest.Key(key))
		}
		if screen := uitest.Plain(d.View()); !strings.Contains(screen, want) {
			t.Fatalf("after %q, no %q in:\n%s", keys, want, screen)
		}
	}
	expect("t  first task")
	expect("Build a tree", "t")
	expect("Solved in 4", "create /a", "enter", "create /a/b 1", "enter", "create /a/c", "enter", "c2: get /a/b", "enter")
	expect("An ephemeral znode", "next", "enter")
	expect("Solved in 4", "ls /", "enter", "ls /", "enter", "create -e /a", "enter", "close", "enter")
	expect("Step 1 of 3", "next", "enter", "ls /", "enter")
	expect("lessons", "esc", "esc")
	expect("Hands-on: 2 of 15 done", "m", "3")
	expect("▸ ◐ A one-time watch")
	expect("Step 1 of 3", "enter")
	expect("Lockstep shell", "esc", "G", "k", "k", "k", "k", "k", "k", "enter")
	expect("✓ Sandbox", "ls /", "enter", "esc", "esc")
	for name, want := range map[string]progress.State{"tree": progress.Solved, "ephemeral": progress.Done, "watch": progress.Opened, "lock": progress.New} {
		if got := progress.Open(file).Of(scenarios.TaskKey(name)); got != want {
			t.Errorf("%s has the state %d, want %d", name, got, want)
		}
	}
}
