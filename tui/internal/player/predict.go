package player

import (
	tea "charm.land/bubbletea/v2"

	"lockstep/internal/presentation/quiz"
	"lockstep/scenarios"
)

// awaitsPrediction reports whether a question is open or has yet to be asked.
func (m *Model) awaitsPrediction() bool {
	_, open := m.overlay.(*quizDialog)
	_, ahead := m.predictions().questionBetween(m.currentBranch().step.From, m.Recording().Trace.Len())
	return open || ahead
}

// askPending opens the most recent question that can still be answered.
func askPending(m *Model) tea.Cmd {
	m.autoplay.pause()
	if i, ok := m.predictions().openQuestion(); ok {
		m.overlay = m.predictions().ask(i)
	} else {
		m.notice = quiz.Format(m.look, "none")
	}
	return nil
}

// Quiz returns the quiz sheet for rec, or nil if rec is not one of the player's branches.
func (m *Model) Quiz(rec *scenarios.Recording) *quiz.Sheet {
	for _, b := range m.tree.branches {
		if b.rec == rec {
			return b.quiz
		}
	}
	return nil
}
