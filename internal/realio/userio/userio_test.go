package userio

import (
	"context"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

var errBroken = errors.New("broken")

func writeAndFail(w io.Writer) error { io.WriteString(w, "half"); return errBroken }
func writeWhole(w io.Writer) error   { _, err := io.WriteString(w, "whole"); return err }

// setUpDir creates a directory with a file, and a link to that file in a subdirectory.
func setUpDir(t *testing.T) (dir, old, link string) {
	t.Helper()
	dir = t.TempDir()
	old, link = filepath.Join(dir, "old"), filepath.Join(dir, "links", "link")
	if err := errors.Join(os.WriteFile(old, []byte("old"), 0o640), os.Mkdir(filepath.Dir(link), 0o755), os.Symlink("../old", link)); err != nil {
		t.Fatal(err)
	}
	return dir, old, link
}

// checkFile checks the contents of a file and the number of entries in its directory.
func checkFile(t *testing.T, path, want string, entries int) {
	t.Helper()
	if got, err := os.ReadFile(path); string(got) != want {
		t.Errorf("%s holds %q, %v; want %q", path, got, err, want)
	}
	if all, _ := os.ReadDir(filepath.Dir(path)); len(all) != entries {
		t.Errorf("the directory has %v, want %d entries", all, entries)
	}
}

// A failed or canceled write leaves the directory unchanged.
func TestFailedWriteChangesNothing(t *testing.T) {
	dir, old, link := setUpDir(t)
	cancelled, cancel := context.WithCancel(t.Context())
	cancel()
	for _, path := range []string{old, link, filepath.Join(dir, "new")} {
		for _, force := range []bool{false, true} {
			if err := WriteFile(t.Context(), path, force, writeAndFail); !errors.Is(err, errBroken) && (force || !errors.Is(err, fs.ErrExist)) {
				t.Errorf("%s: %v", path, err)
			}
			if err := WriteFile(cancelled, path, force, writeWhole); !errors.Is(err, context.Canceled) && (force || !errors.Is(err, fs.ErrExist)) {
				t.Errorf("%s: %v", path, err)
			}
			checkFile(t, old, "old", 2)
		}
	}
}

func TestOverwrite(t *testing.T) {
	dir, old, link := setUpDir(t)
	if err := WriteFile(t.Context(), link, true, writeWhole); err != nil {
		t.Fatal(err)
	}
	checkFile(t, old, "whole", 2)
	if info, err := os.Lstat(old); err != nil || info.Mode() != 0o640 {
		t.Errorf("its mode is %v, %v; want 0640", info.Mode(), err)
	}
	if _, err := os.Readlink(link); err != nil {
		t.Errorf("the link is gone: %v", err)
	}
	for _, name := range []string{"new", "links/nowhere"} {
		if name == "links/nowhere" {
			if err := os.Symlink("../target", filepath.Join(dir, name)); err != nil {
				t.Fatal(err)
			}
		}
		if err := WriteFile(t.Context(), filepath.Join(dir, name), true, writeWhole); err != nil {
			t.Error(err)
		}
	}
	checkFile(t, filepath.Join(dir, "new"), "whole", 4)
	checkFile(t, filepath.Join(dir, "target"), "whole", 4)
	if err := WriteFile(t.Context(), os.DevNull, true, writeWhole); err != nil {
		t.Errorf("a device: %v", err)
	}
}

func TestCheckWritable(t *testing.T) {
	dir, old, link := setUpDir(t)
	for path, want := range map[string]error{old: fs.ErrExist, link: fs.ErrExist, filepath.Join(dir, "new"): nil, filepath.Join(dir, "no", "new"): fs.ErrNotExist} {
		if err := CheckWritable(path, false); !errors.Is(err, want) {
			t.Errorf("%s: %v, want %v", path, err, want)
		}
		if err := CheckWritable(path, true); err != nil && !strings.Contains(path, "no/") {
			t.Errorf("%s: %v", path, err)
		}
	}
	if CheckWritable(dir, true) == nil {
		t.Error("no error for a directory")
	}
	checkFile(t, old, "old", 2)
}
