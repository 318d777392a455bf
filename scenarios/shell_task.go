package scenarios

import (
	"context"
	"slices"
	"strings"

	"lockstep/internal/i18n"
	"lockstep/scenarios/internal/expression"
)

var taskText = i18n.Area("task")

// A ShellTask is a goal to reach by typing commands in a [Shell]. Its texts are in the language of its file.
type ShellTask struct {
	Name       string // "" unless the task is built in
	Source     string // the text of its file
	Title      string
	Goal       string
	Text       string // the introduction
	Conclusion string // shown when the task is solved, unless a conclusion with a condition applies
	Tags       []string
	Setup      []string // commands that run before the learner's, and cannot be undone
	Steps      []TaskStep
	Solution   []string
	Par        int // the number of commands to aim for

	mistakes      []remark // checked after those of the current step
	conclusions   []remark // the first that applies replaces Conclusion
	lock, storage string   // paths from which the picture derives holders and tokens, or ""
	tokenFromLock bool     // a token is the czxid of the lock's znode, not a version of the storage
}

// A TaskStep is one part of a task's goal. The steps must happen in order, but other commands may come between them.
type TaskStep struct {
	Text  string
	Hints []string

	name         string              // lets later steps refer to the operation that completed this one
	when, unless *expression.Formula // unless may be nil
	mistakes     []remark
}

// TaskProgress describes how far the commands in effect have come.
type TaskProgress struct {
	Steps    int // the number of completed steps
	Commands int // the number of commands, excluding the setup, those that only look, and any after the task was solved
	Solved   bool
}

// NewTaskShell starts a simulated session and runs the task's setup. The caller must close it.
func NewTaskShell(ctx context.Context, task *ShellTask) (*Shell, error) {
	s, err := NewShell(ctx)
	for _, line := range task.Setup {
		if err == nil {
			err = s.append(ctx, line, "")
		}
	}
	if err != nil {
		s.Close()
		return nil, err
	}
	s.judge = newTaskJudge(task)
	return s, nil
}

// Task returns the session's task, or nil if it has none.
func (s *Shell) Task() *ShellTask {
	if s.judge == nil {
		return nil
	}
	return s.judge.task
}

// Progress returns the progress in the session's task. It is zero if there is no task.
func (s *Shell) Progress() TaskProgress {
	if s.judge == nil {
		return TaskProgress{}
	}
	return s.judge.stateAfter(s.Trace(), s.Entries()).TaskProgress
}

// setupMoves returns the moves that undo and reset keep.
func (s *Shell) setupMoves() []Move {
	if s.judge == nil {
		return nil
	}
	return s.moves[:min(len(s.moves), len(s.judge.task.Setup))]
}

// Summary returns the step to do next, or the score if the task is solved, in the display language.
func (t *ShellTask) Summary(p TaskProgress) string {
	if p.Solved {
		return taskText.N("solved", p.Commands, "par", t.Par)
	}
	return taskText.T("step", "step", p.Steps+1, "all", len(t.Steps), "text", i18n.Text(t.Steps[p.Steps].Text))
}

// progressLines reports how the progress has changed since before.
func (s *Shell) progressLines(before TaskProgress) []ShellLine {
	task, now := s.Task(), s.Progress()
	if now.Steps == before.Steps {
		return nil
	}
	s.judge.hintsGiven = 0
	if now.Steps < before.Steps { // a note, because front ends show progress as a success
		return []ShellLine{{Kind: ShellNote, text: func() string { return taskText.T("back", "step", task.Summary(now)) }}}
	}
	conclusion := s.judge.stateAfter(s.Trace(), s.Entries()).conclusion
	return []ShellLine{{Kind: ShellProgress, text: func() string {
		if now.Solved {
			return i18n.JoinSentences(task.Summary(now), i18n.Text(conclusion))
		}
		return taskText.T("next", "done", now.Steps, "step", task.Summary(now))
	}}}
}

// taskActions holds the commands that a task adds. Each returns a note for the user.
var taskActions = map[string]func(*taskJudge, TaskProgress) func() string{
	"goal": (*taskJudge).goal, "hint": (*taskJudge).hint, "solution": (*taskJudge).solution,
}

func (j *taskJudge) goal(p TaskProgress) func() string {
	return func() string { return taskText.T("goal", "goal", i18n.Text(j.task.Goal)) + "\n" + j.task.Summary(p) }
}

// hint returns the next hint for the current step, and starts again after the last.
func (j *taskJudge) hint(p TaskProgress) func() string {
	if p.Solved {
		return func() string { return j.task.Summary(p) }
	}
	hints := j.task.Steps[p.Steps].Hints
	if len(hints) == 0 {
		return func() string { return taskText.T("no_hint") }
	}
	i := j.hintsGiven % len(hints)
	j.hintsGiven++
	return func() string { return taskText.T("hint", "i", i+1, "all", len(hints), "text", i18n.Text(hints[i])) }
}

func (j *taskJudge) solution(TaskProgress) func() string {
	return func() string {
		return strings.Join(slices.Concat([]string{taskText.T("solution")}, j.task.Solution), "\n  ")
	}
}

// Introduction returns what to show before the first command, in the display language.
func (t *ShellTask) Introduction() string {
	var lines []string
	if t.Text != "" {
		lines = append(lines, i18n.Text(t.Text))
	}
	if len(t.Setup) > 0 {
		lines = append(lines, strings.Join(slices.Concat([]string{taskText.T("setup")}, t.Setup), "\n  "))
	}
	return strings.Join(append(lines, taskText.N("commands", t.Par)), "\n")
}
