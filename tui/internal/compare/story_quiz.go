package compare

import (
	"fmt"
	"slices"

	"lockstep/internal/analysis/story"
	"lockstep/internal/presentation/quiz"
	"lockstep/internal/presentation/releasecost"
	"lockstep/scenarios"
)

// A story asks one question about both runs, after its first screen. Its choices are the same in every language, because a reply
// stores the one that the user has chosen.

// A storyQuestion is a question in the display language.
type storyQuestion struct {
	scenarios.Question
	answer   string
	revealAt position
}

// storyQuiz returns a sheet with the story's question. The sheet is empty if the question would be trivial.
func (m *Model) storyQuiz() *quiz.Sheet {
	q, ok := m.storyQuestion()
	if !ok {
		return &quiz.Sheet{}
	}
	asked := scenarios.AskedQuestion{Question: &q.Question, Event: m.left.eventsAt(m.storyAlignment.positions[0][0]) - 1, Answer: q.answer}
	return quiz.New([]scenarios.AskedQuestion{asked}, []scenarios.Step{{End: m.left.eventsAt(q.revealAt[0]), Answers: []int{0}}})
}

func (m *Model) storyQuestion() (storyQuestion, bool) {
	if m.opts.Item != nil { // the course has just shown whom each release notifies
		return m.joiningQuestion()
	}
	return m.notificationQuestion()
}

// notificationQuestion asks how many waiters the first release notifies.
func (m *Model) notificationQuestion() (q storyQuestion, ok bool) {
	screens := m.storyAlignment.positions
	waiters := len(m.left.rec.Plan.Processes) - 1
	if waiters < 2 {
		return q, false
	}
	answer := m.notifiedBy(screens[len(screens)-1])
	describe := func(notified [2]int) string {
		return fmt.Sprintf("%s: %d, %s: %d", m.left.label, notified[0], m.right.label, notified[1])
	}
	q.Ask = msg.T("story.notified", "n", waiters)
	for _, guess := range notificationChoices(answer, waiters) {
		q.Choices = append(q.Choices, describe(guess))
	}
	q.answer = describe(answer)
	later := screens[1:]
	q.revealAt = later[slices.IndexFunc(later, func(at position) bool { return m.notifiedBy(at) == answer })]
	return q, true
}

// notificationChoices returns the answer and two plausible wrong ones, in an order that does not give the answer away.
func notificationChoices(answer [2]int, waiters int) [][2]int {
	const numChoices = 3
	choices := [][2]int{answer}
	for _, guess := range [][2]int{{1, 1}, {waiters, waiters}, {waiters, 1}} {
		if len(choices) < numChoices && guess != answer {
			choices = append(choices, guess)
		}
	}
	slices.SortFunc(choices, func(a, b [2]int) int { return slices.Compare(a[:], b[:]) })
	return choices
}

// notifiedBy returns the number of clients that each run's first release has notified by a position.
func (m *Model) notifiedBy(at position) (clients [2]int) {
	for i, s := range m.sides {
		releases := releasecost.Releases(s.rec.Trace)
		clients[i] = len(s.scanRound(releases[0], min(releases[1], s.eventsAt(at[i]))).woken)
	}
	return clients
}

// joiningQuestion asks which lock has needed more requests before the first release.
func (m *Model) joiningQuestion() (q storyQuestion, ok bool) {
	screens := m.storyAlignment.positions
	var requests [2]int
	for i, s := range m.sides {
		c := s.rec.Trace.Cursor()
		c.Seek(s.eventsAt(screens[0][i]))
		requests[i] = c.State().Counts.Total()
	}
	q.Ask = msg.T("story.joining")
	q.Choices = []string{m.left.label, m.right.label}
	q.Because = msg.T("story.joining.because", "left", m.left.label, "n", story.Thousands(requests[0]),
		"right", m.right.label, "m", story.Thousands(requests[1]))
	q.answer = m.left.label
	if requests[1] > requests[0] {
		q.answer = m.right.label
	}
	q.revealAt = screens[1]
	return q, requests[0] != requests[1]
}
