package linemode

import (
	"fmt"
	"strconv"
	"strings"

	"lockstep/internal/i18n"
	"lockstep/internal/presentation/quiz"
	"lockstep/scenarios"
)

var (
	runText  = i18n.Area("run")
	quizText = i18n.Area("quiz")
)

// quizState tracks a lesson's questions and the user's answers.
type quizState struct {
	*quiz.Sheet
	openQuestion      int // index of the question awaiting an answer, or -1
	instructionsShown bool
}

// ask opens the question that is due after the given number of events, and returns it with its choices. It returns "" if
// no new question is due.
func (q *quizState) ask(events int) string {
	i, ok := q.Next(events-1, events)
	if !ok {
		return ""
	}
	q.openQuestion, q.Replies[i].Asked = i, true
	text := runText.T("quiz.question", "question", strings.TrimSpace(i18n.Text(q.Questions[i].Ask)))
	for k, choice := range q.Questions[i].Choices {
		choice = i18n.Choice(q.Questions[i].Ask, choice)
		if q.Questions[i].Numbered() {
			choice = fmt.Sprintf("%d: %s", k+1, choice)
		}
		text = i18n.JoinSentences(text, i18n.Sentence(strings.TrimSuffix(choice, ".")))
	}
	if !q.instructionsShown {
		q.instructionsShown = true
		text = i18n.JoinSentences(text, runText.T("quiz.how"))
	}
	return text
}

// answer records the answer to the open question.
func (q *quizState) answer(text string) {
	question := q.Questions[q.openQuestion]
	if k, err := strconv.Atoi(text); err == nil && k >= 1 && k <= len(question.Choices) && question.Numbered() {
		text = question.Choices[k-1]
	}
	q.Replies[q.openQuestion].Given = text
}

// feedback returns a message that states whether the given answer was correct, wrong or skipped, followed by the
// question's explanation.
func feedback(question scenarios.AskedQuestion, given string) string {
	answer, chosen := i18n.Choice(question.Ask, question.AnswerText()), i18n.Choice(question.Ask, given)
	verdict := runText.T("quiz.wrong", "given", chosen, "answer", answer)
	switch {
	case given == "":
		verdict = runText.T("quiz.skipped", "answer", answer)
	case question.IsCorrect(given):
		verdict = runText.T("quiz.right", "given", chosen)
	}
	return strings.TrimSpace(i18n.JoinSentences(verdict, i18n.Text(question.Because)))
}
