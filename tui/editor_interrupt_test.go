package tui

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"lockstep/internal/course"
)

// openEditor opens an exercise of the course, which starts in the editor.
func openEditor(t *testing.T, opts Options) *driver {
	t.Helper()
	d := startCourse(t, opts)
	d.runCmd(d.startItem(course.Find("fix.crash-persistent")))
	return d
}

func TestInterruptKeepsDraftAndQuits(t *testing.T) {
	for _, keys := range []string{"ctrl+c", "esc ctrl+c", "f1 ctrl+c", "esc esc ctrl+c"} {
		opts := freshHome(t)
		d := openEditor(t, opts)
		d.pressEach("mine " + keys)
		if !d.quit {
			t.Fatalf("%s does not quit:\n%s", keys, d.screen())
		}
		if notices := d.files.Rescue(); len(notices) != 1 || !strings.Contains(notices[0], ".draft") {
			t.Errorf("after %s, the notices are %q", keys, notices)
		}
		openEditor(t, opts).expectText("mine")
	}
}

func TestInterruptPrintsDraftThatCannotBeWritten(t *testing.T) {
	opts := freshHome(t)
	d := openEditor(t, opts)
	notDirectory := filepath.Join(t.TempDir(), "file")
	for _, name := range []string{"TMPDIR", "TMP"} {
		t.Setenv(name, notDirectory)
	}
	if err := os.RemoveAll(opts.Locks); err != nil {
		t.Fatal(err)
	}
	for _, file := range []string{notDirectory, opts.Locks} {
		if err := os.WriteFile(file, nil, 0o666); err != nil {
			t.Fatal(err)
		}
	}
	d.pressEach("mine ctrl+c")
	if notices := strings.Join(d.files.Rescue(), "\n"); !d.quit || !strings.Contains(notices, "mine") {
		t.Errorf("quit = %v, and the notices are %q", d.quit, notices)
	}
}
