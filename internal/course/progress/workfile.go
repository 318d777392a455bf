package progress

import (
	"context"
	"errors"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"sync"
	"time"

	"lockstep/internal/i18n"
	"lockstep/internal/realio/userio"
	"lockstep/internal/text/cmdline"
)

// This file stores the code that the user writes. It keeps a draft of unsaved changes on disk, and a file that
// cannot be written in memory, so that neither a kill nor a full disk loses work.

var messages = i18n.Area("tui")

// A CodeStore reads and writes the files of one program. It is safe for concurrent use, and its zero value is ready.
//
// A *Store is also the message with which the app shares its store with a player.
type CodeStore struct {
	mu       sync.Mutex
	inMemory map[string]memoryFile // by path
	drafts   []*Draft
}

// A memoryFile stands in for a file that could not be written.
type memoryFile struct {
	text    string
	modTime time.Time
}

// Read returns the text of a file. If the path cannot be reached at all, the error is [fs.ErrNotExist].
func (s *CodeStore) Read(path string) (string, error) {
	if text, ok := s.InMemory(path); ok {
		return text, nil
	}
	if _, err := os.Lstat(path); err != nil {
		return "", &fs.PathError{Op: "open", Path: path, Err: fs.ErrNotExist}
	}
	data, err := os.ReadFile(path)
	return string(data), err
}

// InMemory returns the text of a file whose latest write failed, and reports whether path is such a file.
func (s *CodeStore) InMemory(path string) (text string, ok bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	file, ok := s.inMemory[path]
	return file.text, ok
}

// Write creates or replaces a file. If that fails, it returns the cause, and later reads return the text all the same.
func (s *CodeStore) Write(path, text string) error {
	err := writeFile(path, text)
	s.mu.Lock()
	defer s.mu.Unlock()
	if err == nil {
		delete(s.inMemory, path)
		return nil
	}
	if s.inMemory == nil {
		s.inMemory = map[string]memoryFile{}
	}
	s.inMemory[path] = memoryFile{text, time.Now()}
	return FailureCause(err)
}

// writeFile takes no context, because it also rescues work while the program shuts down.
func writeFile(path, text string) error {
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		return err
	}
	return userio.WriteFile(context.Background(), path, true, func(w io.Writer) error {
		_, err := io.WriteString(w, text)
		return err
	})
}

// FailureCause removes the path from a file error. It may be that of a temporary file, which means nothing to the user.
func FailureCause(err error) error {
	if pathErr, ok := errors.AsType[*fs.PathError](err); ok {
		return pathErr.Err
	}
	return err
}

// AnswerDir returns the directory of the user's answers to a lesson's exercise, within the directory of the user's locks.
func AnswerDir(locks, lesson string) string { return filepath.Join(locks, "exercise-"+lesson) }

// Newest returns the most recently modified regular file in dir whose whole name matches a regular expression, or ""
// if there is none.
func (s *CodeStore) Newest(dir, pattern string) (file string, modTime time.Time) {
	name := regexp.MustCompile("^" + pattern + "$")
	consider := func(path string, t time.Time) {
		if name.MatchString(filepath.Base(path)) && !t.Before(modTime) {
			file, modTime = path, t
		}
	}
	entries, _ := os.ReadDir(dir) // an unreadable directory has no files to offer
	for _, entry := range entries {
		if info, err := entry.Info(); err == nil && info.Mode().IsRegular() {
			consider(filepath.Join(dir, entry.Name()), info.ModTime())
		}
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	for path, f := range s.inMemory {
		if filepath.Dir(path) == filepath.Clean(dir) {
			consider(path, f.modTime)
		}
	}
	return file, modTime
}

// GuardDrafts syncs the open drafts at each tick, until ctx is canceled. An editor in another terminal may adopt a draft
// and then discard it, while its text is still unsaved here.
func (s *CodeStore) GuardDrafts(ctx context.Context, ticks <-chan time.Time) {
	for {
		select {
		case <-ctx.Done():
			return
		case <-ticks:
		}
		s.mu.Lock()
		drafts := slices.Clone(s.drafts)
		s.mu.Unlock()
		for _, d := range drafts {
			d.Sync() // the editor has reported any failure
		}
	}
}

// Rescue writes everything that is unsaved, and returns notices that say where it is.
func (s *CodeStore) Rescue() (notices []string) {
	s.mu.Lock()
	drafts, inMemory := slices.Clone(s.drafts), maps.Clone(s.inMemory)
	s.mu.Unlock()

	for _, path := range slices.Sorted(maps.Keys(inMemory)) {
		notices = append(notices, rescue(filepath.Base(path), inMemory[path].text))
	}
	for _, d := range drafts {
		if notice := d.rescue(); notice != "" {
			notices = append(notices, notice)
		}
	}
	return notices
}

// rescue writes text to the temporary directory. If that fails too, the notice that it returns includes the text.
func rescue(name, text string) (notice string) {
	path, err := userio.WriteNew(filepath.Join(os.TempDir(), name), []byte(text))
	if err != nil {
		return messages.T("unsaved.follows", "why", i18n.ErrorText(err), "text", text)
	}
	return savedIn(path)
}

func savedIn(path string) string {
	return messages.T("unsaved.written", "file", cmdline.Current().DisplayPath(path))
}
