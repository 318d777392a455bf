package library

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"lockstep/internal/course/progress"
)

const userScenario = "title: My own\nchapter: Mine\nsummary: A file of mine\nlock: queue\nprocesses: 2\nscript:\n  - start: all\n  - until: settled\n"

func writeFile(t *testing.T, path, text string) {
	t.Helper()
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
}

// Tab completes a path as far as it is unambiguous.
func TestPathCompletion(t *testing.T) {
	home := t.TempDir()
	t.Setenv("HOME", home)
	t.Chdir(home)
	writeFile(t, "course/lock-one.yaml", userScenario)
	writeFile(t, "course/lock-two.yml", userScenario)
	writeFile(t, "course/lock.txt", "")
	writeFile(t, "course/.hidden.yaml", userScenario)
	writeFile(t, "cover.txt", "")
	d := newDriver(t, 80, 24)
	d.press("o", "tab complete")
	d.press("tab", "course/│")
	d.press("tab", "course/lock-│", "lock-one.yaml  lock-two.yml", "-lock.txt", "-hidden")
	d.press("t", "lock-t│", "-lock-one.yaml")
	d.press("tab", "course/lock-two.yml│")
	d.press("x", "yml")
	d.press("tab", "✗ No directory or scenario file starts with course/lock-two.ymlx.")
	d.press("ctrl+u", "-✗")
	d.press("~/co")
	d.press("tab", "~/course/│")
	d.press(".h")
	d.press("tab", "~/course/.hidden.yaml│")
	d.press("enter", "▸ · My own")
	d.press("o")
	d.press("nowhere/")
	d.press("tab", "✗", "nowhere")
}

// Opened files are listed in the next session, regardless of the working directory.
func TestRecentFilesAreListed(t *testing.T) {
	dir := t.TempDir()
	t.Chdir(dir)
	writeFile(t, "mine.yaml", userScenario)
	writeFile(t, "gone.yaml", strings.Replace(userScenario, "My own", "Soon gone", 1))
	store := filepath.Join(t.TempDir(), "progress.json")
	restart := func() *driver {
		return &driver{t, newBrowser(t, Options{Progress: progress.Open(store)}, 80, 24), nil}
	}
	d := restart()
	for _, file := range []string{"gone.yaml", "mine.yaml", "./mine.yaml"} {
		d.press("o")
		d.press(file)
		d.press("enter", "Press Enter to start.")
	}
	t.Chdir(t.TempDir())
	os.Remove(filepath.Join(dir, "gone.yaml"))
	d = restart()
	d.check("the start", "▸ · The herd", "-cannot be loaded")
	d.press("G", "Your files", "▸ · My own", "-Soon gone")
	if got := strings.Count(d.screen(), "· My own"); got != 1 {
		t.Errorf("the file is listed %d times, want 1", got)
	}
	d.press("enter")
	d.play()
	writeFile(t, filepath.Join(dir, "mine.yaml"), "titel: x\n")
	d = restart()
	d.check("a broken file", "mine.yaml cannot be loaded")
	d.press("G", "-My own", "-cannot be loaded")
}

// Boolean and enumerated parameters cycle through their values.
func TestChoiceParametersCycle(t *testing.T) {
	d := newDriver(t, 80, 24)
	d.press("o")
	file := filepath.Join(t.TempDir(), "mine.yaml")
	writeFile(t, file, userScenario+"params:\n  safe: {default: false}\n  mode: {default: b, oneof: [a, b, c]}\n  n: {default: 2}\n")
	d.press(file)
	d.press("enter", "safe = false")
	d.press("e", "▸ safe = ◀ false ▶", "←/→ change value")
	d.press("x", "◀ false ▶")
	d.press(" ", "◀ true ▶")
	d.press("left", "◀ false ▶")
	d.press("right", "◀ true ▶")
	d.press("down", "▸ mode = ◀ b ▶", "  safe = true")
	d.press("right", "◀ c ▶")
	d.press("right", "◀ a ▶")
	d.press("left", "◀ c ▶")
	d.press("down", "▸ n    = 2│", "ctrl+u clear")
	d.press("enter")
	if got := d.play().Rec.Plan.Params; got["safe"] != true || got["mode"] != "c" || got["n"] != 2 {
		t.Errorf("params = %v", got)
	}
}

func TestOpenedFileIsSelectedOnAPath(t *testing.T) {
	t.Chdir(t.TempDir())
	writeFile(t, "mine.yaml", userScenario)
	d := newDriver(t, 80, 24)
	d.press("m")
	d.press("1")
	d.press("o")
	d.press("mine.yaml")
	d.press("enter", "▸ · My own")
}
