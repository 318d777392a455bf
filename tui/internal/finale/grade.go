package finale

import (
	"context"
	"path/filepath"
	"strings"

	"lockstep/internal/analysis/story"
	"lockstep/internal/check"
	"lockstep/internal/course"
	"lockstep/internal/course/exercise"
	"lockstep/internal/i18n"
	"lockstep/internal/presentation/look"
	"lockstep/scenarios"
)

// OpenBoard is the message that asks to show the board of an answer's grade.
type OpenBoard struct {
	Exercise *course.Item
	Run      *scenarios.Recording // the exercise's own run, which the player shows behind the board
	File     string               // the answer
	Outcome  *check.LockVerdict
}

// A grade is the verdict of an exercise on the user's answer to it.
type grade struct {
	board OpenBoard
	err   error // why there is no outcome, or nil
}

// grade checks the user's answer as the exercise does.
func (l Lock) grade(ctx context.Context) *grade {
	task, err := bind(l.exercise.Name)
	if err != nil {
		return &grade{err: err}
	}
	answer, err := task.WithScript(filepath.Base(l.file), l.code)
	if err != nil {
		return &grade{err: err}
	}
	answer.Exercise = task.Exercise // the answer may have the same file name as the solution
	outcome, err := check.Exercise(ctx, answer, check.Options{})
	if err != nil {
		return &grade{err: err}
	}
	behind := task // with a wrong answer, the lesson's run might be endless
	if outcome.Holds() {
		behind = answer
	}
	run, err := scenarios.Record(ctx, behind, 0, nil, nil)
	return &grade{OpenBoard{l.exercise, run, l.file, outcome}, err}
}

// passes reports whether the answer is known to be right.
func (g *grade) passes() bool { return g != nil && g.err == nil && g.board.Outcome.Holds() }

// hasRun reports whether the grade has a run to show: a counterexample, or the run of a note.
func (g *grade) hasRun() bool {
	if g == nil || g.err != nil {
		return false
	}
	return g.board.Outcome.Mistake != nil || g.passes() && g.board.Outcome.Noted() != nil
}

func (m *Model) offersBoard() bool { return m.stage == ended && m.grade.hasRun() }

// counterexample returns the run that shows the answer to be wrong, once the screen has said so, or nil.
func (m *Model) counterexample() *scenarios.Recording {
	if !m.offersBoard() || m.grade.board.Outcome.Mistake == nil {
		return nil
	}
	return m.grade.board.Outcome.Mistake.Run
}

// describe words the grade of the exercise with the given title. The text is "" for an answer that passes without a note.
func (g *grade) describe(title string) (look.Role, string) {
	unknown := func(why string) (look.Role, string) {
		return look.Waiter, messages.T("grade.unknown", "exercise", title, "why", story.FirstLine(why))
	}
	switch {
	case g == nil:
		return look.Faint, messages.T("grade.running", "exercise", title)
	case g.err != nil:
		return unknown(i18n.ErrorText(g.err))
	case g.passes() && g.hasRun():
		return look.Waiter, messages.T("grade.noted", "exercise", title)
	case g.passes():
		return look.Normal, ""
	case g.board.Outcome.Mistake == nil:
		_, why, _ := strings.Cut(g.board.Outcome.Verdict(g.board.Outcome.Plan), "\n")
		return unknown(why)
	}
	plan := g.board.Run.Plan
	stage := exercise.Stages(plan, g.board.Outcome)[exercise.Current(plan, g.board.Outcome)]
	return look.Bad, messages.T("grade.wrong", "exercise", title, "n", stage.Number, "stage", i18n.Text(stage.Name))
}
