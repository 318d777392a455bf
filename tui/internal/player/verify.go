package player

import (
	"cmp"
	"errors"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/course/exercise"
	"lockstep/internal/presentation/look"
	"lockstep/internal/recipe"
	"lockstep/tui/internal/boardview"
)

// hasVerdict reports whether the V key shows a verdict without a new check.
func (b *branch) hasVerdict() bool {
	return b.verdict != nil || b.isCounterexample
}

// verifyLock shows the verdict on the current run's lock, and starts a check if there is no verdict yet.
func verifyLock(m *Model) tea.Cmd {
	m.tree.leaveCounterexample()
	b := m.currentBranch()
	if b.verdict != nil {
		m.showVerdict()
		return nil
	}
	m.notice = m.format("notice.verify")
	return m.checker.start(m.opts.Context, m.tree)
}

// handleVerdict stores a verdict. If the verdict is for the current run, handleVerdict shows it immediately, or shows
// only a notice if an unrelated overlay is open.
func (m *Model) handleVerdict(v *checkResult) tea.Cmd {
	for _, b := range m.tree.branches {
		if b.rec == v.rec {
			b.verdict = v
			m.progress.grade = cmp.Or(v.LockVerdict, m.progress.grade)
			m.progress.isSolved = m.progress.isSolved || b.solvesExercise(m.look)
		}
	}
	if m.checker.run == v.rec {
		m.checker.run = nil
	}
	if m.currentBranch().rec != v.rec {
		return nil
	}
	if m.notice == m.format("notice.verify") {
		m.notice = ""
	}
	switch o := m.overlay.(type) {
	case nil:
		return m.announce(v, nil)
	case *feedback, *summary:
		return m.announce(v, o)
	default:
		m.notice = m.format("notice.verified")
	}
	return nil
}

// announce shows a new verdict in the place of an overlay, which may be nil. Invalid code is shown in the editor.
func (m *Model) announce(v *checkResult, replaced overlay) tea.Cmd {
	if errors.Is(v.err, recipe.ErrInvalidCode) {
		b := m.currentBranch()
		if b.setError(v.err); m.editsErrorInPlace() {
			return editLock(m)
		}
	}
	if s := m.showVerdict(); !m.task().isExercise() {
		s.previous = replaced
	}
	return nil
}

// openCheck shows the outcome of a check that ran before the player started.
func (m *Model) openCheck(check boardview.Open) {
	b := m.currentBranch()
	b.lockFile = check.File
	b.isCounterexample = check.File == ""
	b.verdict = &checkResult{LockVerdict: check.Outcome, rec: b.rec}
	if check.File != "" && !b.rec.Edited() {
		b.verdict.answer = check.Outcome.Plan
	}
	m.progress.grade = check.Outcome
	if s := m.showVerdict(); s.Board != nil {
		s.board = boardview.New(s.Board)
	}
}

// Solved reports whether the user has solved the lesson's exercise with an edited lock that passes the check.
func (m *Model) Solved() bool { return m.progress.isSolved }

// showVerdict shows the verdict on the current branch. A failure opens on its board.
func (m *Model) showVerdict() *verdictScreen {
	s := m.workbench().verdictScreen()
	m.autoplay.pause()
	m.overlay = s
	return s
}

// showError reports that the code in the lock file does not run.
func (m *Model) showError(err error) {
	if m.task().isExercise() {
		m.overlay = &verdictScreen{Result: exercise.Failed, Headline: errorText(err), err: err}
		return
	}
	m.showFeedback(func() []paragraph {
		return []paragraph{{Role: look.Bad, Text: errorText(err)}, {Text: m.format("lock.wrong")}}
	})
}

// visibleVerdict returns the verdict screen if it is open or behind a dialog, and otherwise nil.
func (m *Model) visibleVerdict() *verdictScreen {
	for o := m.overlay; o != nil; o = o.behind() {
		if s, ok := o.(*verdictScreen); ok {
			return s
		}
	}
	return nil
}

// requestReplays returns the command that computes the replays of the verdict in front, if it needs them.
func (m *Model) requestReplays() tea.Cmd {
	if s, ok := m.overlay.(*verdictScreen); ok {
		return s.requestReplays(m.opts.Context, m.task())
	}
	return nil
}
