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

	"lockstep/internal/course/exercise"
	"lockstep/internal/course/progress"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/look"
	"lockstep/internal/realio/userio"
	"lockstep/internal/text/cmdline"
	"lockstep/internal/text/textfile"
	"lockstep/scenarios"
)

// lockFiles finds the files in which the user edits the lock of a branch: their own file, copies, answers and drafts.
type lockFiles struct {
	look     *look.Look
	store    *progress.CodeStore
	dir      string // see [Options.Locks]
	original *branch
	branch   *branch
}

func (lf lockFiles) isExercise() bool { return lf.original.needsFix }

// copyDir returns the directory for copies of the current lock, or "" if there is none. Each exercise has its own, so
// that a later session can find the user's answer.
func (lf lockFiles) copyDir() string {
	if lf.dir == "" || !lf.isExercise() {
		return lf.dir
	}
	return progress.AnswerDir(lf.dir, lf.original.rec.Plan.Scenario.Name())
}

// choose returns the file in which to edit the current lock: the user's own file, an earlier answer to the
// exercise, a copy with unsaved changes, or a new copy.
func (lf lockFiles) choose() (file string, resumesAnswer bool, err error) {
	plan := lf.branch.rec.Plan
	if file := plan.LockFile(); file != "" {
		return file, false, nil
	}
	if file := lf.draftedCopy(); file != "" {
		lf.branch.copyText, _ = lf.startingCode()
		return file, false, nil
	}
	if file := lf.resumableCopy(); file != "" {
		return file, lf.isChanged(file), nil
	}
	file, err = lf.newCopy(plan, lf.savedCode())
	return file, false, err
}

// draftedCopy returns the copy of the current lock in which an earlier session left unsaved changes. The copy itself may
// not exist. draftedCopy returns "" if there is no draft, if an answer was saved after it, or if the run already uses an
// edited lock.
func (lf lockFiles) draftedCopy() string {
	rec := lf.branch.rec
	draft, draftTime := lf.store.Newest(lf.copyDir(), copyPattern(rec.Plan)+progress.DraftPattern)
	if draft == "" || rec.Edited() || rec.Plan.LockFile() != "" {
		return ""
	}
	if _, answerTime := lf.store.Newest(lf.copyDir(), copyPattern(rec.Plan)); lf.isExercise() && answerTime.After(draftTime) {
		return ""
	}
	return progress.FileOf(draft)
}

// startingCode returns the code that the editor starts with for the current run, and a note on which code was chosen.
func (lf lockFiles) startingCode() (code, note string) { return lf.startingCodeFor(lf.branch.rec) }

// startingCodeFor is like startingCode, but for rec. If rec's exercise continues a lesson, the code may be the user's latest
// answer to that lesson; see [exercise.Start].
func (lf lockFiles) startingCodeFor(rec *scenarios.Recording) (code, note string) {
	file, _ := lf.store.Newest(progress.AnswerDir(lf.dir, rec.Plan.Exercise.Continues), `.*\.star`)
	earlier, problem := lf.readSavedCode(file)
	code, note = exercise.Start(rec, earlier)
	if note != "" && problem != "" { // only an exercise that continues another has a note
		note = i18n.JoinSentences(problem, note)
	}
	return code, note
}

// readSavedCode returns the code that an earlier session left in a file, or a sentence that says why it cannot be read. A
// missing file is like an empty one.
func (lf lockFiles) readSavedCode(file string) (code, problem string) {
	code, err := lf.store.Read(file)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return "", format(lf.look, "notice.unreadable", "why", i18n.ErrorText(err))
	}
	return code, ""
}

// resumableCopy returns the most recently saved answer to the current exercise. It returns "" if there is none, or if
// the run already uses an edited lock.
func (lf lockFiles) resumableCopy() string {
	rec := lf.branch.rec
	if lf.copyDir() == lf.dir || rec.Edited() || rec.Plan.LockFile() != "" {
		return ""
	}
	file, _ := lf.store.Newest(lf.copyDir(), copyPattern(rec.Plan))
	return file
}

// isChanged reports whether a copy differs from the original lock.
func (lf lockFiles) isChanged(file string) bool {
	text, err := lf.store.Read(file)
	return err == nil && text != lf.originalCode(file)
}

// originalCode returns the text that a lock file had before the user's edits. In an exercise that continues another, that
// is the user's earlier answer.
func (lf lockFiles) originalCode(file string) string {
	plan := lf.original.rec.Plan
	if plan.LockFile() == file {
		return plan.Recipe.Sources[0].Text
	}
	code, _ := lf.startingCodeFor(lf.original.rec)
	return code
}

// copyPattern returns a regular expression for the file names of the copies of a plan's lock.
func copyPattern(p *scenarios.Plan) string {
	return regexp.QuoteMeta(exercise.FileStem(p)) + `(-\d+)?\.star`
}

// newCopy returns the path for a copy of a plan's lock: a free one, or that of an existing copy with the same contents. It
// does not write the file, so that merely viewing the code creates no file; see [branch.writeCopy].
func (lf lockFiles) newCopy(p *scenarios.Plan, text string) (string, error) {
	dir := lf.copyDir()
	if dir == "" {
		return "", errors.New(msg.T("lock.nofolder"))
	}
	lf.branch.copyText = text
	for i := 1; ; i++ {
		name := exercise.FileStem(p)
		if i > 1 {
			name += "-" + strconv.Itoa(i)
		}
		file := filepath.Join(dir, name+".star")
		old, err := lf.store.Read(file)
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
func (lf lockFiles) prepareExternalEdit() error {
	b := lf.branch
	if text, ok := lf.store.InMemory(b.lockFile); ok {
		return lf.store.Write(b.lockFile, text)
	}
	if filepath.Dir(b.lockFile) != lf.copyDir() {
		return nil
	}
	if err := b.writeCopy(); err != nil {
		return progress.FailureCause(err)
	}
	return progress.FailureCause(userio.CheckWritable(b.lockFile, true))
}

// savedCode returns the user's latest saved answer, or the run's lock code if there is none.
func (lf lockFiles) savedCode() string {
	file := lf.branch.lockFile
	if file == "" {
		file = lf.resumableCopy()
	}
	if text, err := lf.store.Read(file); err == nil {
		return textfile.ExpandTabs(textfile.Decode(text))
	}
	code, _ := lf.startingCode()
	return code
}

// savedAnswer returns the user's latest answer to a lesson's exercise, or "" if none can be read. It only improves
// another error, and that exercise reports an unreadable answer itself.
func (lf lockFiles) savedAnswer(lesson string) string {
	file, _ := lf.store.Newest(progress.AnswerDir(lf.dir, lesson), `.*\.star`)
	code, _ := lf.store.Read(file)
	return code
}

// plan returns the branch's plan with the code in its lock file.
func (lf lockFiles) plan() (p *scenarios.Plan, err error) {
	b := lf.branch
	if text, ok := lf.store.InMemory(b.lockFile); ok {
		p, err = b.rec.Plan.WithScript(filepath.Base(b.lockFile), text)
	} else {
		p, err = b.rec.Plan.WithLock(b.lockFile)
	}
	return p, exercise.PointToHelpers(err, b.rec.Plan, lf.savedAnswer)
}

// A foundDraft is a draft that an earlier session has left.
type foundDraft struct {
	path, text string
	problem    string // why it cannot be read, or ""
	conflicts  bool   // the file has changes that the draft may lack
	isShared   bool   // the draft may belong to another lesson with the same lock
}

// findDraft returns the newest draft for a file, and reports whether there is one that can be read.
func (lf lockFiles) findDraft(file string) (d foundDraft, ok bool) {
	dir := filepath.Dir(file)
	path, modTime := lf.store.Newest(dir, regexp.QuoteMeta(filepath.Base(file))+progress.DraftPattern)
	info, err := os.Stat(file)
	d.conflicts = err == nil && info.ModTime().After(modTime)
	if path == "" && dir == lf.copyDir() && dir != lf.dir {
		// Earlier releases kept the drafts of exercises with those of other lessons.
		path, _ = lf.store.Newest(lf.dir, copyPattern(lf.original.rec.Plan)+progress.DraftPattern)
		d.conflicts = lf.isChanged(file)
		d.isShared = true
	}
	d.path = path
	d.text, d.problem = lf.readSavedCode(path)
	return d, d.text != "" // a kill can leave a new draft empty
}

// draftNotice informs a user with an external editor about a file's draft, which that editor will not show. It may return "".
func (lf lockFiles) draftNotice(file string) string {
	draft, ok := lf.findDraft(file)
	if ok && !draft.conflicts {
		return format(lf.look, "draft.elsewhere", "file", shellPath(draft.path))
	}
	return draft.problem
}

// shellPath formats a path as the user would type it in a shell.
func shellPath(file string) string { return cmdline.Current().DisplayPath(file) }
