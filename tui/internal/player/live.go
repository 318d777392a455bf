package player

import (
	"math"
	"slices"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/presentation/quiz"
	"lockstep/scenarios"
)

// SeekLatest moves to the latest event of a live run.
func (m *Model) SeekLatest() { m.tree.original().seekLatest() }

// seekLatest moves to the latest event, even if it is only a heartbeat, so that the clock of a live run keeps
// advancing.
func (b *branch) seekLatest() {
	last := b.steps.at(b.steps.count() - 1)
	last.End = b.rec.Trace.Len()
	b.seek(last)
}

// Grow replaces the recording of a live run with a longer one that starts with the same events. The live argument reports
// whether more events will follow.
//
// A scripted run waits for its reader. In a capture of real clients, a user who is at the end moves to the new end, and is
// shown the summary when the capture is over.
func (m *Model) Grow(rec *scenarios.Recording, live bool) tea.Cmd {
	old := m.tree.original()
	if rec == old.rec && live == m.tree.isLive {
		return nil
	}
	m.tree.isLive = live
	b := newBranch(rec, -1)
	b.follow = old.follow
	b.saved = old.saved
	m.tree.branches[0] = b
	if rec.Captured() {
		return m.followCapture(b, old)
	}
	return m.keepReadersPlace(b, old)
}

func (m *Model) followCapture(b, old *branch) tea.Cmd {
	b.inheritVisits(old)
	switch {
	case !old.atEnd():
		b.seek(old.step)
	case m.tree.isLive:
		b.seekLatest()
	default:
		b.seekStep(b.steps.count() - 1)
		if m.overlay == nil {
			return m.openSummary()
		}
	}
	return nil
}

func (m *Model) keepReadersPlace(b, old *branch) tea.Cmd {
	if m.tree.isLive && b.awaitsOpening() { // all of these events will belong to the first step
		b.steps = b.steps[b.steps.count()-1:]
	}
	b.inheritVisits(old)
	if i := old.stepIndex(); old.step.From == old.steps[i].From && old.step.End == old.steps[i].End {
		b.seekStep(b.successorOf(old, i))
	} else {
		b.seek(old.step) // the user is stepping by event
	}
	b.inheritPresent(old)
	b.postponeMissedAnswers(old)
	b.inheritReplies(old, m.tree.isLive)
	if m.tree.current != 0 {
		return nil
	}
	if d, ok := m.overlay.(*quizDialog); ok && b.quiz.Questions[d.index].Withdrawn {
		m.closeOverlay()
	}
	if b.rec.Stopped != nil {
		m.notice = b.report(m.look).StopReason()
		return nil
	}
	return m.resumeReader(b, old)
}

// resumeReader takes the step that the user asked for before it had happened. The request lasts as long as its notice, which
// any key dismisses.
func (m *Model) resumeReader(b, old *branch) tea.Cmd {
	if m.notice != m.format("notice.live") || m.overlay != nil {
		return nil
	}
	if old.awaitsOpening() && !b.awaitsOpening() { // the first step has only now appeared
		m.notice = ""
		return nil
	}
	if m.tree.isLive && b.atEnd() {
		return nil
	}
	m.notice = ""
	return nextStep(m)
}

// AwaitsStep reports whether the user has asked for a step of a live run that has yet to happen.
func (m *Model) AwaitsStep() bool {
	return m.tree.showsLiveRun() && m.notice == m.format("notice.live")
}

// AwaitsFirstStep is like [Model.AwaitsStep] for a run that is still starting.
func (m *Model) AwaitsFirstStep() bool { return m.AwaitsStep() && m.currentBranch().awaitsOpening() }

// awaitsOpening reports whether the script has yet to reach the narration that ends its first step.
func (b *branch) awaitsOpening() bool {
	narrates := func(s scenarios.ScriptStep) bool { return s.Kind == scenarios.Say || s.Kind == scenarios.Predict }
	return b.rec.Steps()[0].End == 0 && slices.ContainsFunc(b.rec.Plan.Script, narrates)
}

// successorOf returns the index of the step that has the first event of step i of old. Steps are regrouped as a run grows.
func (b *branch) successorOf(old *branch, i int) int {
	if i == 0 {
		return 0
	}
	return b.steps.indexOf(old.steps[i].From + 1)
}

func (b *branch) inheritVisits(old *branch) {
	for i := range old.steps {
		if old.visited[i] {
			b.markVisited(b.successorOf(old, i))
		}
	}
}

// postponeMissedAnswers moves an answer to the current step if the user passed its own step before the answer was known.
// It stays there as the run grows.
func (b *branch) postponeMissedAnswers(old *branch) {
	steps := slices.Clone(b.steps)
	for i := range steps {
		steps[i].Answers = nil
	}
	for i, step := range b.steps {
		for _, question := range step.Answers {
			earliest := b.stepIndex()
			answers := func(s scenarios.Step) bool { return slices.Contains(s.Answers, question) }
			if known := slices.IndexFunc(old.steps, answers); known >= 0 {
				earliest = b.successorOf(old, known)
			}
			to := &steps[max(i, earliest)]
			to.Answers = append(to.Answers, question)
		}
	}
	b.steps = steps
}

func (b *branch) inheritReplies(old *branch, live bool) {
	steps := b.steps
	if live { // a sheet reveals the remaining answers at its last step, which has not happened yet
		steps = append(slices.Clip(steps), scenarios.Step{From: math.MaxInt, End: math.MaxInt})
	}
	b.quiz = quiz.New(b.rec.Questions, steps)
	b.copyReplies(old)
}

// copyReplies adopts the user's answers in another run of the same script.
func (b *branch) copyReplies(old *branch) {
	for i := range min(len(b.quiz.Replies), len(old.quiz.Replies)) {
		if !b.quiz.Questions[i].Withdrawn {
			b.quiz.Replies[i] = old.quiz.Replies[i]
		}
	}
}
