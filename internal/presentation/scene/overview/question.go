package overview

import (
	"slices"
	"strings"

	"lockstep/internal/i18n"
	"lockstep/scenarios"
)

// maxChoiceBytes limits the length of a choice, which must fit on one line with the others, and in a cell of the summary.
const maxChoiceBytes = 10

// A Question is the first question of the scenario, which the user answers once for each run.
type Question struct {
	Choices []string `json:"choices"`
	// Feedback holds the response to each choice, by run and then by choice.
	Feedback [][]Feedback `json:"verdicts"`
}

// Feedback is the response to one answer.
type Feedback struct {
	Correct bool   `json:"correct"`
	Text    string `json:"text"`
	Brief   string `json:"brief"` // for the summary's table
}

var summaryText = i18n.Area("summary")

// sharedQuestion returns the first question, if every run asks it with the same short choices. Otherwise it returns nil, and a
// run asks its questions when the user opens it.
func sharedQuestion(runs []*scenarios.Recording) *Question {
	shared := &Question{}
	for _, rec := range runs {
		if len(rec.Questions) == 0 {
			return nil
		}
		q, first := rec.Questions[0], runs[0].Questions[0]
		if q.Withdrawn || q.Pos != first.Pos || !slices.Equal(q.Choices, first.Choices) || !fitOneLine(q.Choices) {
			return nil
		}
		shared.Feedback = append(shared.Feedback, feedbackFor(q))
	}
	first := runs[0].Questions[0]
	for _, choice := range first.Choices {
		shared.Choices = append(shared.Choices, i18n.Choice(first.Ask, choice))
	}
	return shared
}

func fitOneLine(choices []string) bool {
	const maxLineBytes = 36
	isLong := func(choice string) bool { return len(choice) > maxChoiceBytes }
	return len(choices) > 0 && !slices.ContainsFunc(choices, isLong) && len(strings.Join(choices, "   ")) <= maxLineBytes
}

func feedbackFor(q scenarios.AskedQuestion) (all []Feedback) {
	answer := i18n.Choice(q.Ask, q.AnswerText())
	for _, choice := range q.Choices {
		given := i18n.Choice(q.Ask, choice)
		v := Feedback{Correct: true, Text: "✓ " + summaryText.T("right", "answer", answer), Brief: "✓ " + given}
		if !q.IsCorrect(choice) {
			v = Feedback{
				Text:  "✗ " + summaryText.T("wrong", "given", given, "answer", answer),
				Brief: "✗ " + msg.T("outcome.wrong", "given", given, "answer", answer),
			}
		}
		v.Text = i18n.JoinSentences(v.Text, i18n.Text(q.Because))
		all = append(all, v)
	}
	return all
}

func (r *run) question() scenarios.AskedQuestion { return r.rec.Questions[0] }

// hasAnswered reports whether the run has shown the answer to the question.
func (r *run) hasAnswered() bool {
	return r.question().RevealedAt > 0 && r.question().RevealedAt <= r.cursor.N()
}

// preparation returns the narration just before the question, or "".
func (r *run) preparation() string {
	if e := r.cursor.At(max(0, r.question().Event-1)); r.isNarration(&e) {
		return i18n.Text(e.Text)
	}
	return ""
}

func (r *run) preparesQuestion() bool { return r.preparation() != "" }

// narrateQuestion makes s the screen of the question. It has the narration just before that, and the question itself if s asks it.
func (s *Screen) narrateQuestion(runs []*run) {
	for _, r := range runs {
		text := r.preparation()
		if s.Asks {
			text = i18n.JoinSentences(text, i18n.Text(r.question().Ask))
		}
		s.Notes = append(s.Notes, Note{Run: r.index, Text: text})
	}
	s.extractLead()
}
