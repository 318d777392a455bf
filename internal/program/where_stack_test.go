package program

import (
	"os"
	"path/filepath"
	"testing"
	"testing/fstest"
)

func TestPythonLibraryInWindowsLayout(t *testing.T) {
	root := t.TempDir()
	if err := os.CopyFS(root, fstest.MapFS{"Python313/Lib/os.py": {}}); err != nil {
		t.Fatal(err)
	}
	for file, want := range map[string]bool{
		"Python313/Lib/concurrent/futures/thread.py": true,
		"Python313/Lib/site-packages/locks/job.py":   false,
		"project/Lib/job.py":                         false,
	} {
		if got := inPythonLibrary(filepath.Join(root, file)); got != want {
			t.Errorf("%s: got %v, want %v", file, got, want)
		}
	}
}
