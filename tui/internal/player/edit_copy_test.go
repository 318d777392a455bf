package player

import (
	"path/filepath"
	"strings"
	"testing"
)

func TestUnreadableCodeIsNotTakenForMissing(t *testing.T) {
	d, _ := openEditable(t, "queue")
	dir := t.TempDir() // no user can read a directory as a file
	if _, problem := d.m.lockFiles().readSavedCode(dir); !strings.Contains(problem, "Cannot read your earlier code") || !strings.Contains(problem, dir) {
		t.Errorf("the problem with an unreadable file is %q", problem)
	}
	if code, problem := d.m.lockFiles().readSavedCode(filepath.Join(dir, "missing.star")); code != "" || problem != "" {
		t.Errorf("a missing file gives %q and the problem %q", code, problem)
	}
}
