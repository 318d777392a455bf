package progress

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"
)

func TestProgressPersists(t *testing.T) {
	path := filepath.Join(t.TempDir(), "lockstep", "progress.json")
	s := Open(path)
	if got := s.Of("herd"); got != New {
		t.Fatalf("a fresh profile has herd %v, want New", got)
	}
	for _, step := range []struct {
		lesson string
		state  State
	}{{"herd", Opened}, {"herd", Done}, {"queue", Opened}, {"herd", Opened}} {
		if err := s.Reach(step.lesson, step.state); err != nil {
			t.Fatal(err)
		}
	}
	reopened := Open(path)
	if reopened.Of("herd") != Done || reopened.Of("queue") != Opened || reopened.Of("children") != New {
		t.Errorf("read again: herd %v, queue %v, children %v; want Done, Opened, New", reopened.Of("herd"), reopened.Of("queue"), reopened.Of("children"))
	}
	if left, _ := filepath.Glob(filepath.Join(filepath.Dir(path), "*")); !slices.Equal(left, []string{path, path + ".lock"}) {
		t.Errorf("temporary files are left: %v", left)
	}
	if err := reopened.Reset(); err != nil {
		t.Fatal(err)
	}
	if got := Open(path).Of("herd"); got != New {
		t.Errorf("after the reset herd is %v, want New", got)
	}
}

// Two stores that share a file keep each other's progress, regardless of which writes last.
func TestTwoStoresMerge(t *testing.T) {
	path := filepath.Join(t.TempDir(), "progress.json")
	a, b := Open(path), Open(path)
	if err := a.Reach("herd", Done); err != nil {
		t.Fatal(err)
	}
	if err := b.Reach("queue", Opened); err != nil {
		t.Fatal(err)
	}
	if s := Open(path); s.Of("herd") != Done || s.Of("queue") != Opened {
		t.Errorf("herd %v, queue %v; want Done, Opened", s.Of("herd"), s.Of("queue"))
	}
}

func TestDamagedFileIsBackedUp(t *testing.T) {
	for _, text := range []string{"", "no JSON", `{"version": 1,}`, `{"version": "x"}`, `[]`, `{"version": 1, "lessons": 7}`, `{"version": 1, "lessons": {"herd": "half"}}`} {
		path := filepath.Join(t.TempDir(), "progress.json")
		if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path+".bak", []byte("an earlier backup"), 0o644); err != nil {
			t.Fatal(err)
		}
		s := Open(path)
		if kept, err := os.ReadFile(path + ".bak-2"); err != nil || string(kept) != text || !strings.Contains(s.Notice(), path+".bak-2") {
			t.Errorf("%q: backup %q, %v; notice %q", text, kept, err, s.Notice())
		}
		if s.Of("herd") != New || s.newer {
			t.Errorf("%q: herd %v, newer %v", text, s.Of("herd"), s.newer)
		}
		if err := s.Reach("herd", Done); err != nil {
			t.Errorf("%q: %v", text, err)
		}
		if Open(path).Of("herd") != Done {
			t.Errorf("%q: not saved", text)
		}
	}
}

// Notepad and PowerShell save files in these encodings.
func TestByteOrderMark(t *testing.T) {
	const text = `{"version": 1, "lessons": {"herd": "done"}}`
	for _, data := range []string{"\ufeff" + text, "\xff\xfe" + strings.Join(strings.Split(text, ""), "\x00") + "\x00"} {
		path := filepath.Join(t.TempDir(), "progress.json")
		if err := os.WriteFile(path, []byte(data), 0o644); err != nil {
			t.Fatal(err)
		}
		if s := Open(path); s.Of("herd") != Done || s.Notice() != "" {
			t.Errorf("%q: herd is %v, with the notice %q", data, s.Of("herd"), s.Notice())
		}
	}
}

func TestUnsavedPositionOutlastsTheFile(t *testing.T) {
	s := Open(filepath.Join(t.TempDir(), "progress.json"))
	s.SetPosition("saved")
	lock := s.path + ".lock"
	if err := errors.Join(os.Remove(lock), os.Mkdir(lock, 0o755)); err != nil {
		t.Fatal(err)
	}
	if s.SetPosition("unsaved") == nil || !strings.Contains(s.Notice(), "Cannot save your progress") {
		t.Errorf("without a lock file, the notice is %q", s.Notice())
	}
	os.Remove(lock)
	if err := s.Reach("herd", Done); err != nil || s.Notice() != "" || Open(s.path).Position() != "unsaved" {
		t.Errorf("the next save gives %v, the notice %q and the position %q", err, s.Notice(), Open(s.path).Position())
	}
}

func TestNewerFileIsNotOverwritten(t *testing.T) {
	path := filepath.Join(t.TempDir(), "progress.json")
	const text = `{"version": 2, "lessons": [{"herd": 0.5}]}`
	if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
	s := Open(path)
	if !s.newer {
		t.Error("a file of version 2 is not reported as newer")
	}
	if s.Reach("herd", Done) == nil || s.Reset() == nil {
		t.Error("saving over a newer file returned no error")
	}
	if got, _ := os.ReadFile(path); string(got) != text {
		t.Errorf("the newer file is now %q", got)
	}
}

// Recent files are stored oldest first, and survive a reset of the lessons.
func TestRecentFiles(t *testing.T) {
	path := filepath.Join(t.TempDir(), "progress.json")
	a, b := Open(path), Open(path)
	for _, err := range []error{a.Remember("/x.yaml"), b.Remember("/y.yaml"), a.Remember("/x.yaml"), b.Reach("herd", Done), b.Reset()} {
		if err != nil {
			t.Fatal(err)
		}
	}
	if got := Open(path).Files(); !slices.Equal(got, []string{"/y.yaml", "/x.yaml"}) {
		t.Errorf("Files() = %q", got)
	}
	for i := range 2 * maxFiles {
		a.Remember(strconv.Itoa(i))
	}
	if got := Open(path).Files(); len(got) != maxFiles || got[maxFiles-1] != "39" {
		t.Errorf("Files() = %q, want the most recent maxFiles", got)
	}
}

func TestInMemoryStore(t *testing.T) {
	s := Open("")
	if err := s.Reach("herd", Done); err != nil || s.Of("herd") != Done {
		t.Errorf("without a file: state = %v, err = %v", s.Of("herd"), err)
	}
}

func init() { lockTimeout = time.Hour } // independent of machine speed

func TestSimultaneousPlayersMerge(t *testing.T) {
	path := filepath.Join(t.TempDir(), "progress.json")
	const players = 20
	var wg sync.WaitGroup
	for i := range players {
		wg.Go(func() {
			if err := Open(path).Reach(strconv.Itoa(i), Done); err != nil {
				t.Error(err)
			}
		})
	}
	wg.Wait()
	if got := len(Open(path).lessons); got != players {
		t.Errorf("the file has %d lessons, want %d", got, players)
	}
}

func TestHeldLockDoesNotHang(t *testing.T) {
	s := Open(filepath.Join(t.TempDir(), "progress.json"))
	unlock, err := s.lock()
	if err != nil {
		t.Fatal(err)
	}
	lockTimeout = time.Millisecond
	err = s.Reach("herd", Done)
	lockTimeout = time.Hour
	unlock()
	if err == nil {
		t.Error("saved without the lock")
	}
	if err := s.Reach("queue", Done); err != nil || Open(s.path).Of("herd") != Done {
		t.Errorf("the next save lost the earlier change: %v", err)
	}
}
