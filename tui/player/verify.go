package player

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"lockstep/check"
	"lockstep/internal/course/exercise"
	"lockstep/internal/text/textfile"
	"lockstep/lock"
	"lockstep/scenarios"
	"lockstep/tui/internal/boardview"
)

// A verdict is the result of model checking a run's lock. The check runs in the background, so the user can keep
// stepping.
type verdict struct {
	*check.Outcome
	rec    *scenarios.Recording
	answer *scenarios.Plan // the plan that was checked if it has no run of its own, or nil
	err    error           // error returned by the check, or nil
}

func (v *verdict) plan() *scenarios.Plan { return cmp.Or(v.answer, v.rec.Plan) }

// judges reports whether the verdict is about the given code.
func (v *verdict) judges(code string) bool {
	judged := v.plan().Starter()
	if v.answer != nil || v.rec.Edited() || v.plan().LockFile() != "" {
		judged = v.plan().Recipe.Sources[0].Text
	}
	return strings.TrimSpace(textfile.ExpandTabs(textfile.Decode(judged))) == strings.TrimSpace(code)
}

// hasVerdict reports whether the V key shows a verdict without a new check.
func (m *Model) hasVerdict() bool {
	return m.currentBranch().verdict != nil || m.currentBranch().isCounterexample
}

// judge puts the verdict on the current branch into words.
func (m *Model) judge() exercise.Verdict {
	v := m.currentBranch().verdict
	judged := m.report().Judge(v.Outcome, v.err)
	if judged.Result == exercise.Passed && m.branches[0].isCounterexample && m.current > 0 {
		judged.Notes = append(slices.Clip(judged.Notes), m.format("verdict.recheck"))
	}
	return judged
}

// Limits on the duration and size of a background check. A check that reaches a limit without finding a violation is
// reported as inconclusive.
var (
	checkTimeout = 20 * time.Second
	maxStates    = 2_000_000
)

// verifyLock shows the verdict on the current run's lock, and starts a check if there is no verdict yet.
func verifyLock(m *Model) tea.Cmd {
	m.leaveCounterexample()
	b := m.currentBranch()
	if b.verdict != nil {
		m.showVerdict()
		return nil
	}
	m.notice = m.format("notice.verify")
	return m.startCheck(b.rec)
}

func (m *Model) startCheck(rec *scenarios.Recording) tea.Cmd {
	if m.checking == rec {
		return nil
	}
	if m.cancelCheck != nil {
		m.cancelCheck()
	}
	ctx, cancel := context.WithCancel(m.opts.Context)
	m.cancelCheck, m.checking = cancel, rec
	var limits check.Options
	if first := m.branches[0]; first.isCounterexample && rec.Plan.Mend.Ask == "" { // an edit must face the same faults
		limits.Budget = first.verdict.Budget
	}
	return func() tea.Msg {
		defer cancel()
		if rec.Plan.Mend.Ask == "" { // a grade has its own limits, and must not depend on the machine's speed
			limits.MostStates = maxStates
			var stop context.CancelFunc
			ctx, stop = context.WithTimeout(ctx, checkTimeout)
			defer stop()
		}
		v := &verdict{rec: rec}
		v.Outcome, v.err = check.Exercise(ctx, rec.Plan, limits)
		if errors.Is(v.err, context.Canceled) {
			return nil
		}
		return v
	}
}

// handleVerdict stores a verdict. If the verdict is for the current run, handleVerdict shows it immediately, or shows
// only a notice if an unrelated overlay is open.
func (m *Model) handleVerdict(v *verdict) tea.Cmd {
	for _, b := range m.branches {
		if b.rec == v.rec {
			b.verdict = v
			m.grade = cmp.Or(v.Outcome, m.grade)
			m.exerciseSolved = m.exerciseSolved || m.solvesExercise(b)
		}
	}
	if m.checking == v.rec {
		m.checking = nil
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
func (m *Model) announce(v *verdict, replaced overlay) tea.Cmd {
	if errors.Is(v.err, lock.ErrInvalidCode) {
		b := m.currentBranch()
		if b.setError(v.err); m.editsErrorInPlace() {
			return editLock(m)
		}
	}
	if s := m.showVerdict(); !m.isExercise() {
		s.previous = replaced
	}
	return nil
}

// openCheck shows the outcome of a check that ran before the player started.
func (m *Model) openCheck(check boardview.Open) {
	b := m.currentBranch()
	b.lockFile = check.File
	b.isCounterexample = check.File == ""
	b.verdict = &verdict{Outcome: check.Outcome, rec: b.rec}
	if check.File != "" && !b.rec.Edited() {
		b.verdict.answer = check.Outcome.Plan
	}
	m.grade = check.Outcome
	if s := m.showVerdict(); s.Board != nil {
		s.board = boardview.New(s.Board)
	}
}

// Solved reports whether the user has solved the lesson's exercise with an edited lock that passes the check.
func (m *Model) Solved() bool { return m.exerciseSolved }

// openCounterexample shows a verdict's run in the player, at the step that ends with the given number of events.
func (m *Model) openCounterexample(run *scenarios.Recording, events int) {
	i := slices.IndexFunc(m.branches, func(b *branch) bool { return b.rec == run })
	if i < 0 {
		b := m.newBranch(run, m.current)
		b.isCounterexample = true
		b.saved = true // the check can reproduce it
		i = len(m.branches)
		m.branches = append(m.branches, b)
	}
	m.current = i
	m.GoToStep(run.StopOf(events-1) + 1)
}

// leaveCounterexample returns from a counterexample to the run whose lock was checked.
func (m *Model) leaveCounterexample() {
	for m.currentBranch().isCounterexample && m.currentBranch().parent >= 0 {
		m.current = m.currentBranch().parent
	}
}
