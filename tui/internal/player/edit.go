package player

import (
	"cmp"
	"context"
	"errors"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"syscall"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/check"
	"lockstep/internal/course/exercise"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/walkthrough"
	"lockstep/internal/text/cmdline"
	"lockstep/internal/text/mistake"
	"lockstep/scenarios"
	"lockstep/tui/internal/textedit"
)

// editLock opens the current run's lock code in an editor. A user's own file is edited in place, and any other lock is
// copied first.
func editLock(m *Model) tea.Cmd { return m.editAt(nil) }

// editAt is like editLock, but starts at the line that findLine returns for the code. findLine may be nil, or return 0.
func (m *Model) editAt(findLine func(code string) int) tea.Cmd {
	m.autoplay.pause()
	m.tree.leaveCounterexample() // its script is specific to the unedited lock
	b := m.currentBranch()
	err := b.rec.CheckEditable()
	if err == nil && b.lockFile == "" {
		var resumesAnswer bool
		b.lockFile, resumesAnswer, err = m.lockFiles().choose()
		if resumesAnswer {
			m.notice = m.format("notice.resumed")
		}
	}
	if err != nil {
		m.notice = m.format("notice.lock.fixed", "why", i18n.ErrorText(err))
		return nil
	}
	if m.hasExternalEditor() {
		if err := m.lockFiles().prepareExternalEdit(); err != nil { // the built-in editor can work in memory
			m.notice = m.format("lock.editor.unwritable", "why", i18n.ErrorText(err))
			m.opts.Editor = ""
		}
	}
	at := b.errorPosition()
	if findLine != nil && at.Line == 0 {
		code := m.lockFiles().savedCode()
		at = endOfIndent(code, findLine(code))
	}
	if m.hasExternalEditor() {
		m.notice = cmp.Or(m.lockFiles().draftNotice(b.lockFile), m.notice)
		argv := editorCommand(m.opts.Editor)
		c := exec.CommandContext(m.opts.Context, argv[0], slices.Concat(argv[1:], fileArguments(m.opts.Editor, b.lockFile, at.Line))...)
		c.Cancel = func() error { return c.Process.Signal(syscall.SIGTERM) } // lets the editor save unsaved work
		return tea.Exec(terminalCmd{c}, func(err error) tea.Msg { return editorExitMsg{err} })
	}
	e, refusal := newEditor(m.workbench(), m.histories.of(b.lockFile), at)
	if e == nil {
		m.notice = m.format("notice.lock.fixed", "why", refusal)
		return nil
	}
	m.overlay = e
	return m.perform(e.resumeDraft(m.workbench()))
}

func (m *Model) hasExternalEditor() bool { return strings.TrimSpace(m.opts.Editor) != "" }

// endOfIndent returns the position of the first word on a line of code, or no position if there is no such line.
func endOfIndent(code string, line int) textedit.Position {
	lines := strings.Split(code, "\n")
	if line < 1 || line > len(lines) {
		return textedit.Position{}
	}
	text := lines[line-1]
	return textedit.Position{Line: line, Column: len(text) - len(strings.TrimLeft(text, " ")) + 1}
}

// rerunResult is the result of repeating a run with edited lock code.
type rerunResult struct {
	*scenarios.Recording              // nil if the code is unchanged
	firstDiff            int          // number of the first event that differs, or -1
	failure              *checkResult // the failing grade of an answer whose run did not finish, or nil
}

// longRun is the number of events after which an answer to an exercise is suspected of an endless loop.
const longRun = 50_000

// rerun repeats the current run with the lock code in the user's file.
func (m *Model) rerun() tea.Cmd {
	b, files, isAnswer := m.currentBranch(), m.lockFiles(), m.task().isExercise()
	return startJob(m, m.format("job.lock"), func(ctx context.Context, progress func(int)) (rerunResult, error) {
		plan, err := files.plan()
		keepsVerdict := !isAnswer || b.rec.Edited() || b.rec.Plan.LockFile() != "" // a verdict on the lesson's own lock has other line numbers
		if err != nil || keepsVerdict && plan.Recipe.Inlined() == b.rec.Plan.Recipe.Inlined() {
			return rerunResult{}, err
		}
		return rerunWith(ctx, b.rec, plan, isAnswer, progress)
	}, func(m *Model, r rerunResult, err error) tea.Cmd {
		b.setError(err)
		switch {
		case r.failure != nil:
			return m.handleVerdict(r.failure)
		case errors.Is(err, context.Canceled):
			m.notice = m.format("notice.stopped")
		case m.editsErrorInPlace():
			return editLock(m)
		case err != nil:
			m.showError(err)
		case r.Recording != nil:
			return m.enterRerun(r)
		case isAnswer:
			if b.verdict != nil && b.verdict.answer != nil { // that verdict is about other code
				b.verdict = nil
			}
			return verifyLock(m)
		default:
			m.notice = m.format("notice.lock.same")
		}
		return nil
	})
}

// rerunWith repeats a run with another plan. If an answer's run stops with an error or seems endless, it grades the
// answer instead, because a counterexample shows the mistake in a few moves.
func rerunWith(ctx context.Context, rec *scenarios.Recording, plan *scenarios.Plan, isAnswer bool, progress func(int)) (r rerunResult, err error) {
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	failure := sync.OnceValue(func() *checkResult {
		out, err := check.Exercise(ctx, plan, check.Options{})
		if err != nil || out.Mistake == nil {
			return nil
		}
		return &checkResult{LockVerdict: out, rec: rec, answer: plan}
	})
	r.Recording, r.firstDiff, err = rec.WithPlan(ctx, plan, func(events int) {
		progress(events)
		if isAnswer && events > longRun && failure() != nil {
			stop()
		}
	})
	if err == nil {
		err = r.Stopped
	}
	if err != nil && isAnswer {
		r.failure = failure()
	}
	return r, err
}

// setError records the result of running the code in the lock file.
func (b *branch) setError(err error) {
	b.lineError, b.lastError = nil, ""
	if err == nil || errors.Is(err, context.Canceled) {
		return
	}
	if posErr, ok := errors.AsType[*mistake.Error](err); ok && posErr.File == filepath.Base(b.lockFile) {
		b.lineError, err = posErr, posErr
	}
	b.lastError = i18n.Diagnostic(exercise.ErrorMessage(err))
}

// errorPosition returns the position of the error in the lock file, or no position.
func (b *branch) errorPosition() textedit.Position {
	if b.lineError == nil {
		return textedit.Position{}
	}
	return textedit.Position{Line: b.lineError.Line, Column: b.lineError.Column}
}

// editsErrorInPlace reports whether the lock file has an error that the built-in editor can show under its line.
func (m *Model) editsErrorInPlace() bool {
	return m.currentBranch().errorPosition().Line > 0 && !m.hasExternalEditor()
}

// errorText describes a recipe's errors in the display language. To save space, only the first has its source line.
func errorText(err error) string {
	text := err.Error()
	if all, ok := errors.AsType[mistake.Errors](err); ok {
		text = all[0].Error()
		for _, e := range all[1:] {
			text += "\n" + exercise.ErrorMessage(e)
		}
	}
	return i18n.Diagnostic(text)
}

// enterRerun switches to a run with edited lock code. It moves to the first step that differs from the previous run, or
// keeps the current step if none differs. It also starts model checking the lock in the background.
func (m *Model) enterRerun(r rerunResult) tea.Cmd {
	old := m.currentBranch()
	b := newBranch(r.Recording, m.tree.current)
	b.follow, b.lockFile = old.follow, old.lockFile
	b.saved = old.saved || old.parent < 0 // the change is already saved in the lock file
	m.tree.enter(b)
	if r.firstDiff < 0 {
		b.quiz.Inherit(old.quiz, old.rec.Trace.Len())
		b.seek(old.step)
	} else {
		b.quiz.Inherit(old.quiz, r.firstDiff)
		b.seekStep(b.rec.StepOf(r.firstDiff))
	}
	m.showFeedback(func() []paragraph { return m.lockFiles().describeRerun(b, r.firstDiff >= 0) })
	return m.checker.start(m.opts.Context, m.tree)
}

// describeRerun says what an edit has changed in a branch's run, and where the edit is saved.
func (lf lockFiles) describeRerun(b *branch, differs bool) []paragraph {
	if lf.isExercise() { // the grade is what matters, and one run may seem to contradict it
		return nil
	}
	paragraphs := []paragraph{{Text: walkthrough.Format(lf.look, "lock.same")}}
	if differs {
		paragraphs[0] = b.report(lf.look).Outcome("lock.differs")
	}
	if _, inMemory := lf.store.InMemory(b.lockFile); !inMemory && filepath.Dir(b.lockFile) == lf.copyDir() {
		play := cmdline.Current().Runnable("lockstep play " + shellPath(b.lockFile))
		paragraphs = append(paragraphs, paragraph{Text: format(lf.look, "lock.copy", "command", play)})
	}
	return paragraphs
}

func (m *Model) isEditing() bool {
	_, ok := m.overlay.(*editor)
	return ok
}

// IsTypingCode reports whether keys go to the text of the built-in editor.
func (m *Model) IsTypingCode() bool {
	e, ok := m.overlay.(*editor)
	return ok && !e.menu.IsOpen() && !m.help.IsOpen()
}

// returnFromEditor returns to the run or to the verdict on an answer. An exercise of the course opens in
// the editor, so without a verdict it returns to its task.
func (m *Model) returnFromEditor() tea.Cmd {
	m.closeOverlay()
	switch b := m.currentBranch(); {
	case b.verdict != nil && (m.task().isExercise() || b.isCounterexample):
		m.showVerdict().escapeLeaves = m.task().isCourseExercise() || b.isCounterexample
	case m.task().isCourseExercise():
		m.showExercise()
	}
	return nil
}
