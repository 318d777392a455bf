// Package quiz keeps the user's predictions about a run, and scores them. [New] returns the [Sheet] for a run.
package quiz

import (
	"slices"

	"lockstep/internal/i18n"
	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/walkthrough"
	"lockstep/scenarios"
)

var msg = i18n.Area("quiz")

// Format formats a message in the character set of l. The pairs alternate between placeholder names and values.
func Format(l *look.Look, key string, pairs ...string) string {
	return l.Transliterate(i18n.Format(msg.All(), key, pairs...))
}

// A Sheet holds the questions of a run and the user's replies.
type Sheet struct {
	Questions []scenarios.AskedQuestion
	Replies   []Reply // one for each question
	revealAt  []int   // for each question, the event count at which the run reveals its answer
}

// A Reply records the user's response to a question.
type Reply struct {
	Asked bool   // the question has been shown
	Given string // the user's answer, or "" if there is none
}

// New returns an empty sheet for a run with the given questions and steps.
func New(questions []scenarios.AskedQuestion, steps []scenarios.Step) *Sheet {
	s := &Sheet{questions, make([]Reply, len(questions)), make([]int, len(questions))}
	for i := range questions {
		answers := slices.IndexFunc(steps, func(step scenarios.Step) bool { return slices.Contains(step.Answers, i) })
		if answers < 0 {
			answers = len(steps) - 1
		}
		s.revealAt[i] = steps[answers].End
	}
	return s
}

// Inherit copies replies from the sheet of another run whose first n events are the same. It copies only the replies to
// questions asked within those events. If the other run had not revealed the correct answer by then, the user's answer
// is cleared, because the runs may diverge.
func (s *Sheet) Inherit(from *Sheet, n int) {
	for i := range min(len(s.Questions), len(from.Questions)) {
		if s.Questions[i].Event >= n || s.Questions[i].Withdrawn {
			continue
		}
		s.Replies[i] = from.Replies[i]
		if from.revealAt[i] > n {
			s.Replies[i].Given = ""
		}
	}
}

// Next returns the index of the first unasked question whose event is in the range [from, to).
func (s *Sheet) Next(from, to int) (int, bool) {
	for i, q := range s.Questions {
		if !s.Replies[i].Asked && !q.Withdrawn && q.Event >= from && q.Event < to {
			return i, true
		}
	}
	return 0, false
}

// LatestPending returns the index of the most recent question that has been reached and is still pending after n
// events.
func (s *Sheet) LatestPending(n int) (int, bool) {
	for i, q := range slices.Backward(s.Questions) {
		if q.Event < n && s.Pending(i, n) {
			return i, true
		}
	}
	return 0, false
}

// Pending reports whether, after n events, question i has been neither answered by the user nor revealed by the run.
// A withdrawn question is never pending.
func (s *Sheet) Pending(i, n int) bool {
	return !s.Questions[i].Withdrawn && s.Replies[i].Given == "" && n < s.revealAt[i]
}

// Shares reports whether question i has the same text and choices in both sheets.
func (s *Sheet) Shares(other *Sheet, i int) bool {
	return i < min(len(s.Questions), len(other.Questions)) && s.Questions[i].Ask == other.Questions[i].Ask &&
		slices.Equal(s.Questions[i].Choices, other.Questions[i].Choices)
}

// Verdicts renders the correct answers that the run reveals after exactly n events, each with the user's answer, if
// any, and an explanation. A question that the user has jumped past is shown before its answer.
func (s *Sheet) Verdicts(l *look.Look, n, w int) []string {
	var lines []string
	for i, q := range s.Questions {
		if s.revealAt[i] != n || q.Withdrawn {
			continue
		}
		if s.Replies[i] == (Reply{}) {
			lines = append(lines, l.Wrap(look.Faint, i18n.Text(q.Ask), w)...)
		}
		lines = append(lines, s.verdict(l, i, q.Because, w)...)
	}
	return lines
}

// Prediction returns a message that quotes the user's answer to the last open question that the user has answered, or
// "" if there is none. A question is open if it is asked within the first n events and they do not reveal its answer.
func (s *Sheet) Prediction(l *look.Look, n int) string {
	for i, q := range slices.Backward(s.Questions) {
		if given := s.Replies[i].Given; given != "" && q.Event < n && n < s.revealAt[i] {
			return Format(l, "said", "given", i18n.Choice(q.Ask, given))
		}
	}
	return ""
}

// Results renders each of the user's answers with its question and the correct one, for display at the end of the run.
func (s *Sheet) Results(l *look.Look, w int) []string {
	var lines []string
	for i, q := range s.Questions {
		if s.Replies[i].Given != "" {
			lines = append(lines, l.Wrap(look.Faint, i18n.Text(q.Ask), w)...)
			lines = append(lines, s.verdict(l, i, "", w)...)
		}
	}
	return lines
}

func (s *Sheet) verdict(l *look.Look, i int, reason string, w int) []string {
	feedback := walkthrough.Feedback(l, s.Questions[i], s.Replies[i].Given, reason)
	return l.Wrap(feedback.Role, feedback.Text, w)
}

// Score returns the number of correct answers and the total number of answers. It counts only questions whose answers
// the run has revealed after n events.
func (s *Sheet) Score(n int) (right, total int) {
	for i, reply := range s.Replies {
		if reply.Given == "" || n < s.revealAt[i] {
			continue
		}
		total++
		if s.Questions[i].IsCorrect(reply.Given) {
			right++
		}
	}
	return right, total
}
