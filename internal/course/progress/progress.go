// Package progress stores lesson progress, recently opened files and the user's code in the user's configuration directory.
// Concurrent processes merge their progress under a file lock. A progress file that cannot be parsed is renamed, and one in a newer
// format is not modified.
package progress

import (
	"errors"
	"os"
	"path/filepath"
	"slices"

	"lockstep/internal/i18n"
	"lockstep/internal/realio/userio"
	"lockstep/internal/text/cmdline"
)

// State is the user's progress in a lesson.
type State uint8

const (
	New    State = iota // not opened yet
	Opened              // opened but not finished
	Done                // viewed to the end
	Solved              // the lesson's exercise is solved
)

// stateNames holds the name of each state in the file. Lessons in the New state are not stored.
var stateNames = map[State]string{Opened: "opened", Done: "done", Solved: "mended"}

// Store holds one user's progress. If its path is empty, it keeps the progress in memory only.
type Store struct {
	path         string
	lessons      map[string]State
	files        []string
	learningPath int
	position     string
	step         int
	edition      int
	notice       string
	failure      error // why the latest save failed, or nil
	newer        bool  // the file has a newer format and must not be overwritten
}

// Path returns the default location of the progress file, or "" if the user has no configuration directory.
func Path() string {
	dir, err := os.UserConfigDir()
	if err != nil {
		return ""
	}
	return filepath.Join(dir, "lockstep", "progress.json")
}

// Open reads progress from a file, which need not exist. [Store.Notice] then tells whether it can be saved.
func Open(path string) *Store {
	s := &Store{path: path, lessons: map[string]State{}}
	if path == "" {
		return s
	}
	userio.RemoveAbandoned(filepath.Dir(path))
	switch err := s.merge(); {
	case errors.As(err, new(unreadableError)):
		s.update(func() {}) // backs up the file, and records any failure
	case err != nil:
		s.failure = err
	default:
		s.failure = s.probe()
	}
	return s
}

// Notice returns a message explaining that progress is not being saved, or that an unreadable file was backed up. It
// returns "" if neither is the case.
func (s *Store) Notice() string {
	switch {
	case s.newer:
		return msg.T("progress.newer", "file", s.path)
	case s.failure != nil:
		dir := cmdline.Current().DisplayPath(filepath.Dir(s.path))
		return i18n.JoinSentences(s.notice, msg.T("progress.unsaved", "dir", dir, "why", i18n.ErrorText(FailureCause(s.failure))))
	}
	return s.notice
}

// Of returns the state of a lesson.
func (s *Store) Of(lesson string) State { return s.lessons[lesson] }

// Reach advances a lesson to the given state, unless it is already at or past it. If the file cannot be written, Reach
// returns an error but keeps the change in memory.
func (s *Store) Reach(lesson string, state State) error {
	if s.lessons[lesson] >= state {
		return nil
	}
	return s.update(func() { s.lessons[lesson] = max(s.lessons[lesson], state) })
}

// LearningPath returns the number of the selected learning path, counting from 1, or 0 if none is selected.
func (s *Store) LearningPath() int { return s.learningPath }

// SetLearningPath saves the number of the selected learning path.
func (s *Store) SetLearningPath(n int) error {
	return s.update(func() { s.learningPath = n })
}

// Position returns the user's position in the course, or "" if the course has not been started.
func (s *Store) Position() string { return s.position }

// Step returns the step of the item at the position, counting from 1. It is 0 if the position is in the former course.
func (s *Store) Step() int { return s.step }

// SetPosition saves the user's position in the course, at the first step of its item.
func (s *Store) SetPosition(position string) error { return s.SetStep(position, 1) }

// Edition returns the edition of the lesson whose steps [Store.Step] counts.
func (s *Store) Edition() int { return max(1, s.edition) }

// SetStep saves a position and a step of its item, in the first edition.
func (s *Store) SetStep(position string, step int) error { return s.SetEditionStep(position, 0, step) }

// SetEditionStep saves a position, and a step in an edition of its lesson. Edition 0 stands for the first.
func (s *Store) SetEditionStep(position string, edition, step int) error {
	return s.update(func() {
		s.position = position
		s.edition = edition
		s.step = step
	})
}

// maxFiles is the maximum length of the list of recent files.
const maxFiles = 20

// Files returns the recently opened files, oldest first.
func (s *Store) Files() []string { return s.files }

// Remember moves or adds a file to the end of the list of recently opened files, dropping the oldest if the list is
// full.
func (s *Store) Remember(file string) error {
	return s.update(func() {
		s.files = append(slices.DeleteFunc(s.files, func(f string) bool { return f == file }), file)
		s.files = s.files[max(0, len(s.files)-maxFiles):]
	})
}

// Reset clears the progress of all lessons and the position in the course. If the file cannot be written, it leaves
// them unchanged.
func (s *Store) Reset() error {
	lessons, position := s.lessons, s.position
	err := s.update(func() { s.lessons, s.position = map[string]State{}, "" })
	if err != nil {
		s.lessons, s.position = lessons, position
	}
	return err
}
