package walkthrough

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"lockstep/internal/check"
	"lockstep/internal/course/board"
	"lockstep/internal/course/exercise"
	"lockstep/internal/i18n"
	"lockstep/internal/recipe"
)

// Judge returns the verdict on the run's lock. v and err are the results of [check.Exercise].
//
// An edited lock passes only if it succeeds in both the check and this run, because the check is bounded and can miss a
// failure that needs more clients or other faults. The exception is an exercise with properties, in which the lesson's
// script has no say: it was timed for the original lock, and may keep another one beyond its lease.
func (e *End) Judge(v *check.LockVerdict, err error) exercise.AnswerVerdict {
	j := exercise.AnswerVerdict{Result: exercise.Inconclusive, Headline: gradeText.T("headline.inconclusive"), Stages: exercise.Stages(e.Plan, v)}
	state := e.runState()
	editFailed := state.IsFailure && e.Edited()
	failed := editFailed || e.Stopped != nil
	scriptDecides := !e.Plan.Exercise.HasProperties()
	failsExercise := failed && e.isExercise() && scriptDecides
	runRefutesLock := failsExercise || e.Result.AcquireError != ""
	switch {
	case errors.Is(err, recipe.ErrInvalidCode): // like a syntax error, even if only a fault leads to that line
		return invalidCodeVerdict(err)
	case err == nil && v.Mistake != nil:
		j.Result = exercise.Failed
		show(&j, v.Mistake)
		if e.Plan.Exercise.Ask == "" { // the fix of an exercise is a hint that the learner asks for
			j.Board.AddFix()
		}
		j.Headline = j.Board.Headline
		j.Cause = i18n.JoinSentences(j.Board.Cause, j.Board.StageNote)
	case err == nil && v.Holds() && failed && !scriptDecides && !e.hasInjectedFaults():
		e.pass(&j, v)
	case !e.hasInjectedFaults() && runRefutesLock:
		j.Result, j.Headline, j.Cause = exercise.Failed, e.format("verify.run"), e.describe(state)
		j.Board, j.Run = board.NewRun(e.Recording, e.Trace.Len(), e.Trace.Len()), e.Recording
		j.Board.Headline, j.Board.Cause = j.Headline, j.Cause
		return j
	case err != nil:
		j.Headline = e.format("verify.not", "why", i18n.ErrorText(err))
		return j
	case !v.Holds():
		if len(v.Doubts) > 0 {
			j.Cause = v.Doubts[0].Error()
		}
	case failed:
		j.Headline = e.format("verify.outside")
	default:
		e.pass(&j, v)
	}
	j.Details = e.details(v, j.Result)
	return j
}

// JudgeBeforeRun returns the verdict on an edit of the run's lock, if the check alone decides it. Otherwise it reports false, and
// the caller must repeat the run with the edit and call [End.Judge]. hasMoves says whether that run would have moves of the user.
func (e *End) JudgeBeforeRun(v *check.LockVerdict, err error, hasMoves bool) (j exercise.AnswerVerdict, isDecided bool) {
	switch {
	case errors.Is(err, recipe.ErrInvalidCode), err == nil && v.Mistake != nil:
		return e.Judge(v, err), true
	case err == nil && v.Holds() && e.Plan.Exercise.HasProperties() && !hasMoves:
		j.Stages = exercise.Stages(e.Plan, v)
		e.pass(&j, v)
		j.Details = e.details(v, j.Result)
		return j, true
	}
	return j, false
}

// invalidCodeVerdict shows an error and the line that it quotes. It omits the caret below that line, because a page
// sets a verdict in a proportional font.
func invalidCodeVerdict(err error) exercise.AnswerVerdict {
	message, quote, _ := strings.Cut(i18n.ErrorText(err), "\n")
	code, _, _ := strings.Cut(quote, "\n")
	return exercise.AnswerVerdict{Result: exercise.Failed, Headline: message, Cause: strings.TrimSpace(code)}
}

func show(j *exercise.AnswerVerdict, f *check.Counterexample) {
	if f != nil {
		j.Board, j.Run = f.Board(), f.Run
	}
}

func (e *End) pass(j *exercise.AnswerVerdict, v *check.LockVerdict) {
	j.Result, j.Notes = exercise.Passed, slices.Clone(v.Notes)
	if e.Plan.Exercise.Ask != "" {
		j.Headline = exercise.PassHeadline(e.Plan)
	} else {
		j.Headline = gradeText.T("headline.check", "bounds", check.Bounds(v.Plan, v.Budget, 0))
	}
	j.Cause = i18n.JoinSentences(exercise.Scope(e.Plan), gradeText.T("more-faults"))
	if v.Fencing != nil {
		j.Notes = append(j.Notes, gradeText.T("note.fencing"))
	}
	show(j, cmp.Or(v.Noted(), v.Fencing))
}

// details returns the checker's own verdict, any advice, and what the check covered.
func (e *End) details(v *check.LockVerdict, result exercise.Result) []string {
	lines := strings.Split(v.Result.Verdict(v.Plan), "\n")
	if v.Mistake != nil {
		lines = strings.Split(v.Verdict(v.Plan)+"\n"+v.Mistake.Explanation(), "\n")
	}
	for _, d := range v.Details(e.Plan.Exercise.Again, false) {
		lines = append(lines, i18n.WithLabel(d.Label, i18n.JoinSentences(d.Lines...)))
	}
	switch {
	case result != exercise.Passed:
	case e.Plan.Exercise.Stages != nil: // each stage has bounds of its own
		lines = []string{lines[0], gradeText.T("staged")}
	default:
		lines = slices.Insert(lines, 1, e.otherTrials())
	}
	if result == exercise.Passed && e.Plan.Exercise.Combined != nil {
		lines = slices.Insert(lines, 2, gradeText.T("combined"))
	}
	if result == exercise.Passed && v.Noted() != nil { // the details can be read beside that failing run
		lines = slices.Insert(lines, 1, gradeText.T("noted"))
	}
	return slices.DeleteFunc(lines, func(line string) bool { return line == "" })
}
