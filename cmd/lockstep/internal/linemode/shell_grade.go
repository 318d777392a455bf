package linemode

import (
	"context"
	"errors"
	"io"
	"slices"

	"lockstep/internal/i18n"
	"lockstep/internal/text/textfile"
	"lockstep/scenarios"
)

var taskText = i18n.Area("task")

// A TaskGrade is the result of running a learner's commands in a task.
type TaskGrade struct {
	Solved   bool     `json:"solved"`
	Feedback []string `json:"feedback"` // one sentence for each command that went against the goal, or else the open step
	Summary  string   `json:"summary"`  // the score, or the step that is not done
	Commands int      `json:"commands"` // counted against par
	Par      int      `json:"par"`
}

// GradeTask executes the lines of in, in a shell that has a task. Advice also follows harmless commands, so it is dropped
// when a step is completed. It returns if nothing else explains an unsolved task, since a command may have come too early.
// The grade is valid even with an error, and then covers the lines before it.
func GradeTask(ctx context.Context, shell *scenarios.Shell, in io.Reader) (TaskGrade, error) {
	var advice []string
	mistakes, feedback := []string{}, []string{}
	err := executeLines(ctx, shell, in, nil, func(entry scenarios.ShellEntry) error {
		for _, line := range entry.Brief().Lines {
			switch {
			case line.Kind == scenarios.ShellError, line.Kind == scenarios.ShellHint && line.Client == "":
				mistakes = append(mistakes, line.String())
				feedback = append(feedback, line.String())
			case line.Kind == scenarios.ShellProgress:
				feedback = slices.Clone(mistakes)
			case line.Kind == scenarios.ShellHint && !shell.Progress().Solved:
				advice = append(advice, line.String())
				feedback = append(feedback, line.String())
			}
		}
		if entry.Quit && !shell.Progress().Solved {
			feedback = append(feedback, taskText.T("quit"))
		}
		return nil
	})
	if problem, ok := errors.AsType[*textfile.Problem](err); ok {
		feedback = append(feedback, shellText.T("error.encoding_file", "n", problem.Line))
		err = nil
	}
	task, p := shell.Task(), shell.Progress()
	if !p.Solved && len(feedback) == 0 {
		feedback = append(advice, taskText.T("open", "step", p.Steps+1, "all", len(task.Steps), "text", i18n.Text(task.Steps[p.Steps].Text)))
	}
	return TaskGrade{Solved: p.Solved, Feedback: feedback, Summary: task.Summary(p), Commands: p.Commands, Par: task.Par}, err
}
