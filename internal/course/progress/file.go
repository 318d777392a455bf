package progress

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"github.com/rogpeppe/go-internal/lockedfile"

	"lockstep/internal/i18n"
	"lockstep/internal/realio/userio"
	"lockstep/internal/text/textfile"
)

var msg = i18n.Area("tui")

// version is the version of the file format.
const version = 1

type fileData struct {
	Version      int               `json:"version"`
	Lessons      map[string]string `json:"lessons"`
	Files        []string          `json:"files,omitempty"` // oldest first
	LearningPath int               `json:"way,omitempty"`
	Position     string            `json:"position,omitempty"` // in the course
	Step         int               `json:"step,omitempty"`     // in the item at Position
	Edition      int               `json:"edition,omitempty"`  // whose steps Step counts; 1 if absent
}

// An unreadableError reports that the progress file exists but cannot be parsed, or that permission to read it is
// denied. Such a file is backed up instead of being overwritten.
type unreadableError struct{ error }

// lockTimeout is the maximum time to wait for the file lock. It keeps a suspended process that holds the lock from
// freezing the UI.
var lockTimeout = 2 * time.Second

// update merges the file into the store, applies a change and saves the result, all under the file lock.
// The change takes effect in memory even if it cannot be saved.
func (s *Store) update(change func()) (err error) {
	if s.path == "" {
		change()
		return nil
	}
	defer func() { s.failure = err }()
	unlock, err := s.lock()
	if err == nil {
		defer unlock()
		if err = s.merge(); errors.As(err, new(unreadableError)) {
			err = s.backUp(err)
		}
	}
	change()
	if err != nil {
		return err
	}
	return s.save()
}

// probe returns an error if saving would fail. It writes one byte to a temporary file, which also finds a full disk.
func (s *Store) probe() error {
	if err := os.MkdirAll(filepath.Dir(s.path), 0o755); err != nil {
		return err
	}
	if err := userio.CheckWritable(s.path, true); err != nil {
		return err
	}
	name := userio.TempName(s.path)
	defer os.Remove(name)
	return os.WriteFile(name, []byte{0}, 0o600)
}

// lock acquires the inter-process file lock. It locks a separate file, because saving replaces the progress file.
func (s *Store) lock() (unlock func(), err error) {
	if err := os.MkdirAll(filepath.Dir(s.path), 0o755); err != nil {
		return nil, err
	}
	timeout := lockTimeout
	if s.failure != nil { // the holder is probably still suspended, and every step of a lesson would wait for it
		timeout /= 20
	}
	locked, done := make(chan error, 1), make(chan struct{})
	go func() {
		release, err := lockedfile.MutexAt(s.path + ".lock").Lock()
		locked <- err
		if err == nil {
			<-done
			release()
		}
	}()
	select {
	case err := <-locked:
		return func() { close(done) }, err
	case <-time.After(timeout):
		close(done)
		return nil, errors.New(msg.T("progress.locked", "file", s.path))
	}
}

// merge reads the file into the store, keeping the more advanced state of each lesson.
func (s *Store) merge() error {
	text, err := os.ReadFile(s.path)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return nil
	case errors.Is(err, fs.ErrPermission):
		return unreadableError{fs.ErrPermission}
	case err != nil:
		return err
	}
	var f fileData
	err = json.Unmarshal([]byte(textfile.Decode(string(text))), &f) // sets Version even if other fields have unexpected types
	if s.newer = f.Version > version; s.newer {
		return errors.New(msg.T("progress.newer", "file", s.path))
	}
	if err != nil {
		return unreadableError{err}
	}
	if s.failure == nil { // otherwise the store has changes that the file lacks
		s.adoptChoices(f)
	}
	for lesson, name := range f.Lessons {
		if state := parseState(name); state != New {
			s.lessons[lesson] = max(s.lessons[lesson], state)
		} else {
			err = unreadableError{fmt.Errorf("unknown state %q", name)}
		}
	}
	return err
}

// adoptChoices takes the file's learning path, and also its position and its list of recent files unless they are empty.
func (s *Store) adoptChoices(f fileData) {
	s.learningPath = max(0, f.LearningPath)
	if f.Position != "" {
		s.position, s.step = f.Position, f.Step
		s.edition = f.Edition
	}
	if len(f.Files) > 0 {
		s.files = f.Files
	}
}

func parseState(name string) State {
	for state, s := range stateNames {
		if s == name {
			return state
		}
	}
	return New
}

// backUp renames an unreadable file to an unused backup name and sets the notice.
func (s *Store) backUp(cause error) error {
	backup, err := userio.WriteNew(s.path+".bak", nil)
	if err != nil {
		return err
	}
	if err := os.Rename(s.path, backup); err != nil {
		os.Remove(backup)
		return err
	}
	s.notice = msg.T("progress.damaged", "why", i18n.ErrorText(cause), "file", backup)
	return nil
}

func (s *Store) save() error {
	f := fileData{version, map[string]string{}, s.files, s.learningPath, s.position, s.step, s.edition}
	for lesson, state := range s.lessons {
		f.Lessons[lesson] = stateNames[state]
	}
	return userio.WriteFile(context.Background(), s.path, true, func(w io.Writer) error {
		e := json.NewEncoder(w)
		e.SetIndent("", "  ")
		return e.Encode(f)
	})
}
