package scenarios

import "lockstep/internal/analysis/partjudge"

// finish evaluates the final expectations and the open questions, and returns the result.
func (r *scriptRunner) finish() *Result {
	result := r.result()
	env := resultEnv(r.plan, result, r.backend.Trace())
	if !r.mode.has(driven) {
		r.judge(result, env)
	}
	for _, q := range r.questionStates {
		if q.revealedAt == 0 {
			q.answer = q.evaluate(result, env)
		}
		result.Predictions = append(result.Predictions, q.answer)
	}
	r.withdrawFalseText(result.Predictions, env)
	if len(r.earlySteps) > 0 && !r.plan.isSavedCopyOf(result) {
		result.earlySteps = r.earlySteps
	}
	result.questions = r.questions(result)
	result.setObservation(r.plan.Card, env, r.mode.has(driven))
	return result
}

// judge adds the outcomes of the script's parts, invariants and expectations to the result.
func (r *scriptRunner) judge(result *Result, env map[string]any) {
	r.endPart()
	result.Parts = r.allParts()
	for _, w := range r.invariants {
		if !w.violated {
			r.addOutcome(w.Pos, w.result(true, true))
		}
	}
	for i := range r.plan.Expect {
		r.expect(&r.plan.Expect[i], env)
	}
	result.Expectations = append(result.Expectations, r.expectations...)
	result.failedAt = r.failedAt
}

func (r *scriptRunner) result() *Result {
	result := computeResult(r.plan, r.backend, r.seed)
	result.supplement = r.supplement()
	result.rounds = roundsUpTo(r.rounds, r.backend.Trace().Len())
	return result
}

func (r *scriptRunner) fail(s *ScriptStep, text, got string) {
	r.failed = true
	r.parts.stop = &partjudge.Stop{Step: text, Client: s.Until.Who}
	r.addOutcome(s.Pos, ExpectationResult{text, false, got, s.Pos.Line})
}

func (r *scriptRunner) expect(e *Expectation, env map[string]any) {
	ok, got, err := e.Eval(env)
	if err != nil {
		ok, got = false, err.Error()
	}
	r.addOutcome(e.Pos, ExpectationResult{e.Text, ok, got, e.Pos.Line})
}

// addOutcome records the outcome of the step, expectation, invariant or part that the scenario has at a position.
func (r *scriptRunner) addOutcome(at Pos, outcome ExpectationResult) {
	r.expectations = append(r.expectations, outcome)
	if !outcome.OK {
		r.failedAt = append(r.failedAt, at)
	}
}
