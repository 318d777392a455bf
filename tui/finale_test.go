package tui

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	tea "github.com/charmbracelet/bubbletea"

	"lockstep/internal/course"
	"lockstep/tui/internal/coursemap"
	"lockstep/tui/progress"
)

// startFinale opens the finale for a user whose answer to harden has the given code, or who has none.
func startFinale(t *testing.T, answer string) *driver {
	dir := t.TempDir()
	if answer != "" {
		file := filepath.Join(dir, "exercise-harden", "mine.star")
		if err := errors.Join(os.MkdirAll(filepath.Dir(file), 0o777), os.WriteFile(file, []byte(answer), 0o666)); err != nil {
			t.Fatal(err)
		}
	}
	app, err := Browse(t.Context(), Options{Locks: dir})
	if err != nil {
		t.Fatal(err)
	}
	d := &driver{T: t, App: app}
	d.send(tea.WindowSizeMsg{Width: 80, Height: 24})
	d.send(coursemap.Finale{})
	return d
}

func TestFinaleWithoutServers(t *testing.T) {
	unfenced, err := os.ReadFile("../check/testdata/exercises/harden.wrong-no-token.star")
	if err != nil {
		t.Fatal(err)
	}
	for _, test := range []struct{ answer, lock, cell, verdict string }{
		{"", "the bundled solution of", "✓ write rejected 250", "survived every fault in the simulator"},
		{"def acquire(", "your answer has an error", "✓ write rejected 250", "survived every fault in the simulator"},
		{string(unfenced), "your answer to", "✗ deposit lost 280", "did not survive every fault"},
		{"def acquire(my):\n    pass\ndef release(my):\n    pass\n", "your answer to", "✗ two holders", "did not survive"},
	} {
		d := startFinale(t, test.answer)
		for _, want := range []string{test.lock, "Simulator", "A holder crashes ▸ running"} {
			d.expectText(want)
		}
		d.press("enter")
		for _, want := range []string{test.cell, test.verdict, "No result from real servers", "Next steps"} {
			d.expectText(want)
		}
		if d.press("enter"); !isActive[*coursemap.Model](d.App) || d.progress.Of(course.Finale) != progress.Done {
			t.Errorf("the finale has not ended:\n%s", d.screen())
		}
	}
}
