package scenarios

import (
	"cmp"
	"slices"
)

// A questionState tracks a question that the script has asked.
type questionState struct {
	question     *Question
	event        int
	acquisitions int // number of acquisitions before the question
	revealedAt   int // number of the event that revealed the answer, or 0 if none has yet
	answer       Prediction
}

// questions returns the questions asked so far, each with its answer if result contains one.
func (r *scriptRunner) questions(result *Result) []AskedQuestion {
	var all []AskedQuestion
	for i, q := range r.questionStates {
		question := AskedQuestion{Question: q.question, Event: q.event, RevealedAt: q.revealedAt, Withdrawn: r.backend.Trace().Withdrawn(q.event)}
		if i < len(result.Predictions) {
			question.Answer = result.Predictions[i].Answer
			if q.revealedAt == 0 { // no conclusion has followed it
				question.RevealedAt = r.settlingEvent(q)
			}
		}
		all = append(all, question)
	}
	return all
}

// answerQuestions computes the answers to all open questions. It is called after a "conclude" step.
func (r *scriptRunner) answerQuestions() {
	for i, q := range r.questionStates {
		if q.revealedAt > 0 {
			continue
		}
		result := r.result()
		q.answer = q.evaluate(result, resultEnv(r.plan, result, r.backend.Trace()))
		q.revealedAt = cmp.Or(r.settlingEvent(q), r.backend.Trace().Len()-1)
		r.questionStates = slices.Clone(r.questionStates)
		r.questionStates[i] = q
	}
}

// evaluate computes the answer to the question from the results so far.
func (q questionState) evaluate(result *Result, env map[string]any) Prediction {
	env["next_holder"] = ""
	if len(result.Acquired) > q.acquisitions {
		env["next_holder"] = result.Acquired[q.acquisitions]
	}
	got, err := q.question.Answer.Eval(env)
	if err != nil {
		got = err.Error()
	}
	return AskedQuestion{Question: q.question, Event: q.event, Answer: got}.prediction()
}

// An AskedQuestion is a question that the script asked during a run, with its answer.
type AskedQuestion struct {
	*Question
	Event      int // number of events before the question
	Answer     any // computed from the rest of the run
	RevealedAt int // number of the event that reveals the answer, or 0 for the end of the run
	// Withdrawn is set if the question must not be shown: its premise did not hold, its answer is not among its choices,
	// or the user changed the run before the answer was revealed.
	Withdrawn bool
}
