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

	tea "github.com/charmbracelet/bubbletea"

	"lockstep/internal/course/exercise"
	"lockstep/internal/i18n"
	"lockstep/scenarios"
	"lockstep/tui/internal/workfile"
	"lockstep/tui/userio"
)

// copyDir returns the directory for copies of the current lock, or "" if there is none. Each exercise has its own, so
// that a later session can find the user's answer.
func (m *Model) copyDir() string {
	if m.opts.Locks == "" || !m.isExercise() {
		return m.opts.Locks
	}
	return workfile.AnswerDir(m.opts.Locks, m.branches[0].rec.Plan.Scenario.Name())
}

// chooseLockFile returns the file in which to edit the current lock: the user's own file, an earlier answer to the
// exercise, a copy with unsaved changes, or a new copy.
func (m *Model) chooseLockFile() (string, error) {
	plan := m.currentBranch().rec.Plan
	if file := plan.LockFile(); file != "" {
		return file, nil
	}
	if file := m.draftedCopy(); file != "" {
		m.currentBranch().copyText, _ = m.startingCode()
		return file, nil
	}
	if file := m.resumableCopy(); file != "" {
		if m.isChanged(file) {
			m.notice = m.format("notice.resumed")
		}
		return file, nil
	}
	return m.newCopy(plan, m.savedCode())
}

// draftedCopy returns the copy of the current lock in which an earlier session left unsaved changes. The copy itself may
// not exist. draftedCopy returns "" if there is no draft, if an answer was saved after it, or if the run already uses an
// edited lock.
func (m *Model) draftedCopy() string {
	rec := m.Recording()
	draft, draftTime := m.files.Newest(m.copyDir(), copyPattern(rec.Plan)+workfile.DraftPattern)
	if draft == "" || rec.Edited() || rec.Plan.LockFile() != "" {
		return ""
	}
	if _, answerTime := m.files.Newest(m.copyDir(), copyPattern(rec.Plan)); m.isExercise() && answerTime.After(draftTime) {
		return ""
	}
	return workfile.FileOf(draft)
}

// startingCode returns the code that the editor starts with for the current run, and a note on which code was chosen.
func (m *Model) startingCode() (code, note string) { return m.startingCodeFor(m.Recording()) }

// startingCodeFor is like startingCode, but for rec. If rec's exercise continues a lesson, the code may be the user's latest
// answer to that lesson; see [exercise.Start].
func (m *Model) startingCodeFor(rec *scenarios.Recording) (code, note string) {
	file, _ := m.files.Newest(workfile.AnswerDir(m.opts.Locks, rec.Plan.Mend.Continues), `.*\.star`)
	earlier, problem := m.readSavedCode(file)
	code, note = exercise.Start(rec, earlier)
	if note != "" && problem != "" { // only an exercise that continues another has a note
		note = i18n.JoinSentences(problem, note)
	}
	return code, note
}

// readSavedCode returns the code that an earlier session left in a file, or a sentence that says why it cannot be read. A
// missing file is like an empty one.
func (m *Model) readSavedCode(file string) (code, problem string) {
	code, err := m.files.Read(file)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return "", m.format("notice.unreadable", "why", i18n.ErrorText(err))
	}
	return code, ""
}

// resumableCopy returns the most recently saved answer to the current exercise. It returns "" if there is none, or if
// the run already uses an edited lock.
func (m *Model) resumableCopy() string {
	rec := m.currentBranch().rec
	if m.copyDir() == m.opts.Locks || rec.Edited() || rec.Plan.LockFile() != "" {
		return ""
	}
	file, _ := m.files.Newest(m.copyDir(), copyPattern(rec.Plan))
	return file
}

// isChanged reports whether a copy differs from the original lock.
func (m *Model) isChanged(file string) bool {
	text, err := m.files.Read(file)
	return err == nil && text != m.originalCode(file)
}

// originalCode returns the text that a lock file had before the user's edits. In an exercise that continues another, that
// is the user's earlier answer.
func (m *Model) originalCode(file string) string {
	plan := m.branches[0].rec.Plan
	if plan.LockFile() == file {
		return plan.Recipe.Sources[0].Text
	}
	code, _ := m.startingCodeFor(m.branches[0].rec)
	return code
}

// restartExercise edits a fresh copy of the exercise's original lock. Earlier answers stay on disk.
func restartExercise(m *Model) tea.Cmd {
	code, _ := m.startingCodeFor(m.branches[0].rec)
	file, err := m.newCopy(m.branches[0].rec.Plan, code)
	if err != nil {
		m.notice = m.format("notice.lock.fixed", "why", i18n.ErrorText(err))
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
// does not write the file, so that merely viewing the code creates no file; see [branch.writeCopy].
func (m *Model) newCopy(p *scenarios.Plan, text string) (string, error) {
	dir := m.copyDir()
	if dir == "" {
		return "", errors.New(msg.T("lock.nofolder"))
	}
	m.currentBranch().copyText = text
	for i, suffix := 2, ""; ; i, suffix = i+1, "-"+strconv.Itoa(i) {
		file := filepath.Join(dir, exercise.FileStem(p)+suffix+".star")
		old, err := m.files.Read(file)
		if errors.Is(err, fs.ErrNotExist) {
			return file, nil
		}
		if err == nil && old == text {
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
	err := userio.WriteFile(context.Background(), b.lockFile, false, func(w io.Writer) error {
		_, err := io.WriteString(w, b.copyText)
		return err
	})
	if errors.Is(err, fs.ErrExist) {
		return nil
	}
	return err
}

// prepareExternalEdit makes sure that the lock file is on disk, and that an external editor can save it if it is a copy.
func (m *Model) prepareExternalEdit() error {
	b := m.currentBranch()
	if text, ok := m.files.InMemory(b.lockFile); ok {
		return m.files.Write(b.lockFile, text)
	}
	if filepath.Dir(b.lockFile) != m.copyDir() {
		return nil
	}
	if err := b.writeCopy(); err != nil {
		return workfile.Cause(err)
	}
	return workfile.Cause(userio.CheckWritable(b.lockFile, true))
}
