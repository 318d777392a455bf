package player

import (
	"context"
	"errors"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"lockstep/check"
	"lockstep/internal/i18n"
	"lockstep/scenarios"
	"lockstep/tui/look"
)

// The reader goes on reading while every interleaving of the lock is tried.

// verdict is what that has come to.
type verdict struct {
	*check.Outcome
	of  *scenarios.Recording
	err error // why it could not be tried
}

// Limits of a search that nobody waits for. What is found within them is right, and what is not is called so.
var (
	mostSearched = 20 * time.Second
	mostStates   = 2_000_000
)

// verify tries every interleaving of the lock of the run on the screen.
func verify(m *Model) tea.Cmd {
	b := m.at()
	if b.verdict != nil {
		m.judge(b.verdict)
		return nil
	}
	m.notice = m.say("notice.verify")
	return m.tryAll(b.rec)
}

func (m *Model) tryAll(rec *scenarios.Recording) tea.Cmd {
	if m.checking == rec {
		return nil
	}
	if m.unwanted != nil {
		m.unwanted()
	}
	ctx, cancel := context.WithTimeout(m.opts.Context, mostSearched)
	m.unwanted, m.checking = cancel, rec
	return func() tea.Msg {
		defer cancel()
		v := &verdict{of: rec}
		v.Outcome, v.err = check.Task(ctx, rec.Plan, check.Options{MostStates: mostStates})
		if errors.Is(v.err, context.Canceled) {
			return nil
		}
		return v
	}
}

// searched takes up a verdict. The reader is told at once, unless something else has the keys.
func (m *Model) searched(v *verdict) {
	for _, b := range m.branches {
		if b.rec == v.of {
			b.verdict = v
			m.mended = m.mended || m.solved(b)
		}
	}
	if m.checking == v.of {
		m.checking = nil
	}
	if m.at().rec != v.of {
		return
	}
	switch over := m.overlay.(type) {
	case nil:
		m.judge(v)
	case *remarks:
		if over.add(m.judgement(v)); len(v.of.Result.Violations) > 0 {
			over.found = nil // the run on the screen shows it already
		}
	case *ending:
		if !v.of.Edited() { // otherwise the summary shows the verdict
			m.judge(v)
		}
	default:
		m.notice = m.say("notice.verified")
	}
}

func (m *Model) judge(v *verdict) { m.overlay, m.notice = m.judgement(v), "" }

// judgement says whether the lock holds, and if the lesson has a task, whether it is done.
func (m *Model) judgement(v *verdict) *remarks {
	r := &remarks{all: m.end().Verdict(v.Outcome, v.err)}
	switch {
	case v.err != nil:
	case v.Mistake != nil:
		r.found = v.Mistake
	case v.Holds():
		r.found = v.Fencing
	}
	return r
}

// Mended reports whether the reader has done the lesson's task: they have changed its lock, and it holds.
func (m *Model) Mended() bool { return m.mended }

// task tells the reader what to do with the lesson's lock.
func (m *Model) task() {
	m.tell(remark{Text: i18n.Text(m.at().rec.Plan.Mend.Ask)}, remark{Role: look.Faint, Text: m.say("mend.how")})
}

// toMend reports whether the run on the screen has a lock that the reader is still asked to mend.
func (m *Model) toMend() bool { return m.end().ToMend() && !m.solved(m.at()) }

// solved reports whether a branch's lock is a confirmed solution to the exercise.
func (m *Model) solved(b *branch) bool {
	return b.verdict != nil && b.verdict.err == nil && m.endOf(b).Mended(b.verdict.Outcome)
}

// nextHint is that for the lesson's task, "" if there is none.
func (m *Model) nextHint() string {
	if b := m.at(); b.hints < len(b.rec.Plan.Mend.Hints) {
		return i18n.Text(b.rec.Plan.Mend.Hints[b.hints])
	}
	return ""
}

// watch opens the run that shows what is wrong with a lock.
func (m *Model) watch(f *check.Finding) {
	b := m.newBranch(f.Run, m.current)
	b.found, b.saved = true, true // it can be found again
	m.branches = append(m.branches, b)
	m.current = len(m.branches) - 1
	b.moveTo(0)
}
