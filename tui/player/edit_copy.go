package player

import (
	"context"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"lockstep/internal/exercise"
	"lockstep/scenarios"
	"lockstep/tui/userio"
)

// copyDir returns the directory for copies of the current lock, or "" if there is none. Each exercise has its own, so
// that a later session can find the user's answer.
func (m *Model) copyDir() string {
	if m.opts.Locks == "" || !m.isExercise() {
		return m.opts.Locks
	}
	return filepath.Join(m.opts.Locks, "exercise-"+m.branches[0].rec.Plan.Scenario.Name())
}

// chooseLockFile returns the file in which to edit the current lock: the user's own file, an earlier answer to the
// exercise, a copy with unsaved changes, or a new copy.
func (m *Model) chooseLockFile() (string, error) {
	plan := m.currentBranch().rec.Plan
	if file := plan.LockFile(); file != "" {
		return file, nil
	}
	if file := m.resumableCopy(); file != "" {
		if m.isChanged(file) {
			m.notice = m.format("notice.resumed")
		}
		return file, nil
	}
	if draft, _ := newestFile(m.copyDir(), copyPattern(plan)+draftPattern); draft != "" && !m.Recording().Edited() {
		if file := draft[:strings.LastIndex(draft, draftSuffix)]; m.isChanged(file) { // a new copy would hide the draft
			return file, nil
		}
	}
	return m.newCopy(plan, m.savedCode())
}

// startingCode is [exercise.Start] for the current run, given the user's latest answer to the lesson that it continues.
func (m *Model) startingCode() (code, note string) {
	file, _ := newestFile(filepath.Join(m.opts.Locks, "exercise-"+m.Recording().Plan.Mend.Continues), `.*\.star`)
	earlier, _ := os.ReadFile(file) // a missing answer is like an empty one
	return exercise.Start(m.Recording(), string(earlier))
}

// resumableCopy returns the most recently saved answer to the current exercise. It returns "" if there is none, or if
// the run already uses an edited lock.
func (m *Model) resumableCopy() string {
	rec := m.currentBranch().rec
	if m.copyDir() == m.opts.Locks || rec.Edited() || rec.Plan.LockFile() != "" {
		return ""
	}
	file, _ := newestFile(m.copyDir(), copyPattern(rec.Plan))
	return file
}

// isChanged reports whether a copy differs from the original lock.
func (m *Model) isChanged(file string) bool {
	text, err := os.ReadFile(file)
	return err == nil && string(text) != m.originalCode(file)
}

// originalCode returns the text that a lock file had before the user's edits.
func (m *Model) originalCode(file string) string {
	plan := m.branches[0].rec.Plan
	if plan.LockFile() == file {
		return plan.Recipe.Sources[0].Text
	}
	return plan.Starter()
}

// restartExercise edits a fresh copy of the exercise's original lock. Earlier answers stay on disk.
func restartExercise(m *Model) tea.Cmd {
	file, err := m.newCopy(m.branches[0].rec.Plan, m.branches[0].rec.Plan.Starter())
	if err != nil {
		m.notice = m.format("notice.lock.fixed", "why", err.Error())
		return nil
	}
	b := m.currentBranch()
	b.lockFile = file
	b.setError(nil)
	return editLock(m)
}

// copyPattern returns a regular expression for the file names of the copies of a plan's lock.
func copyPattern(p *scenarios.Plan) string {
	return regexp.QuoteMeta(exercise.FileStem(p)) + `(-\d+)?\.star`
}

// newCopy returns the path for a copy of a plan's lock: a free one, or that of an existing copy with the same contents. It
// does not write the file, so that looking at the code leaves nothing behind; see [branch.writeCopy].
func (m *Model) newCopy(p *scenarios.Plan, text string) (string, error) {
	dir := m.copyDir()
	if dir == "" {
		return "", errors.New(msg.T("lock.nofolder"))
	}
	m.currentBranch().copyText = text
	for i, suffix := 2, ""; ; i, suffix = i+1, "-"+strconv.Itoa(i) {
		file := filepath.Join(dir, exercise.FileStem(p)+suffix+".star")
		if _, err := os.Lstat(file); errors.Is(err, fs.ErrNotExist) {
			return file, nil
		} else if err != nil {
			return "", err
		}
		if old, err := os.ReadFile(file); err == nil && string(old) == text {
			return file, nil
		}
	}
}

// writeCopy creates the lock file if it is a new copy that does not exist yet.
func (b *branch) writeCopy() error {
	if b.copyText == "" {
		return nil
	}
	if err := os.MkdirAll(filepath.Dir(b.lockFile), 0o755); err != nil {
		return err
	}
	// A draft is saved on exit, when the session's context may already be canceled.
	err := userio.WriteFile(context.Background(), b.lockFile, false, func(w io.Writer) error {
		_, err := io.WriteString(w, b.copyText)
		return err
	})
	if errors.Is(err, fs.ErrExist) {
		return nil
	}
	return err
}

// newestFile returns the most recently modified regular file in dir whose whole name matches a regular expression, or
// "" if there is none.
func newestFile(dir, pattern string) (file string, modTime time.Time) {
	name := regexp.MustCompile("^" + pattern + "$")
	entries, _ := os.ReadDir(dir) // an unreadable directory has no files to offer
	for _, entry := range entries {
		if !name.MatchString(entry.Name()) {
			continue
		}
		if info, err := entry.Info(); err == nil && info.Mode().IsRegular() && !info.ModTime().Before(modTime) {
			file, modTime = filepath.Join(dir, entry.Name()), info.ModTime()
		}
	}
	return file, modTime
}
