package walkthrough

import (
	"strings"

	"lockstep/internal/i18n"
	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/pane"
	"lockstep/scenarios"
)

// Opening returns the text to show before a question in the first step, so that a lesson tells before it asks. It returns ""
// if that step has no question, or the scenario has no goal.
func Opening(rec *scenarios.Recording) string {
	if _, asks := questionAt(rec, 0); !asks {
		return ""
	}
	return i18n.Text(rec.Plan.Scenario.Goal)
}

// questionAt returns the first question of the step with the given index.
func questionAt(rec *scenarios.Recording, step int) (scenarios.AskedQuestion, bool) {
	for _, q := range rec.Questions {
		if !q.Withdrawn && rec.StepOf(q.Event) == step {
			return q, true
		}
	}
	return scenarios.AskedQuestion{}, false
}

// Feedback compares the user's answer to a question with the correct one, and adds a reason. Both given and reason may be "".
func Feedback(l *look.Look, q scenarios.AskedQuestion, given, reason string) pane.Part {
	role, sign, key := look.Faint, "?", "unanswered"
	switch {
	case given == "":
	case q.IsCorrect(given):
		role, sign, key = look.Holder, l.Signs.Recovery, "right"
	default:
		role, sign, key = look.Bad, l.Signs.Fault, "wrong"
	}
	result := Format(l, key, "answer", i18n.Choice(q.Ask, q.AnswerText()), "given", i18n.Choice(q.Ask, given))
	return pane.Part{Role: role, Text: strings.TrimSpace(sign + " " + i18n.JoinSentences(result, i18n.Text(reason)))}
}
