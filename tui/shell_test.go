package tui

import (
	"path/filepath"
	"testing"

	"lockstep/internal/course/catalog"
	"lockstep/internal/course/progress"
)

func TestTasksSaveProgress(t *testing.T) {
	file := filepath.Join(t.TempDir(), "progress.json")
	d := startBrowser(t, Options{Progress: file})
	d.expectAfter("Step 1 of 2", "m", "3", "enter")
	d.expectAfter("Solved in 4", "create /a", "enter", "create /a/b 1", "enter", "create /a/c", "enter", "c2: get /a/b", "enter")
	d.expectAfter("An ephemeral znode", "next", "enter")
	d.expectAfter("Solved in 4", "create /x", "enter", "create /y", "enter", "create -e /a", "enter", "close", "enter")
	d.expectAfter("Step 1 of 3", "next", "enter", "ls /", "enter")
	d.expectAfter("lessons", "esc", "esc")
	d.expectAfter("Hands-on: 2 of 18 items done", "m", "3")
	d.expectAfter("▸ ◐ A one-time watch")
	d.expectAfter("Step 1 of 3", "enter")
	d.expectAfter("Lockstep shell", "esc", "G", "k", "k", "k", "k", "k", "k", "k", "k", "k", "enter")
	d.expectAfter("✓ Sandbox", "ls /", "enter", "esc", "esc")
	for name, want := range map[string]progress.State{"tree": progress.Solved, "ephemeral": progress.Done, "watch": progress.Opened, "lock": progress.New} {
		if got := progress.Open(file).Of(catalog.TaskKey(name)); got != want {
			t.Errorf("%s has the state %d, want %d", name, got, want)
		}
	}
}
