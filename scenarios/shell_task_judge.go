package scenarios

import (
	"maps"
	"slices"

	"lockstep/scenarios/internal/expression"
	"lockstep/trace"
)

// A task is solved when the operations of a session contain a subsequence that matches its steps. The judge follows all
// partial matches at once, so a false start does not have to be undone.

// maxAttempts limits the partial matches that are kept for each step, and thereby the cost of a command. The oldest are
// dropped.
const maxAttempts = 100

// An attempt is a partial match. It maps the names of the completed steps to their operations, and is immutable.
type attempt map[string]any

// A taskState is the result of judging some commands. Its slices are immutable.
type taskState struct {
	TaskProgress
	waiting [][]attempt // for each step, the attempts that have completed the steps before it
}

type taskJudge struct {
	task       *ShellTask
	reader     operationReader
	states     []taskState // states[n] is the state after n commands; undo returns to an earlier one
	hintsGiven int         // for the current step
}

func newTaskJudge(task *ShellTask) *taskJudge {
	start := taskState{waiting: make([][]attempt, len(task.Steps))}
	start.waiting[0] = []attempt{{}}
	return &taskJudge{task: task, reader: operationReader{sequential: map[int64]bool{}}, states: []taskState{start}}
}

// forget discards the states after the first n commands, because the later commands are being replaced.
func (j *taskJudge) forget(n int) {
	if j != nil {
		j.states = j.states[:min(len(j.states), n+1)]
	}
}

// progress judges the entries that it has not seen yet, and returns the progress after the last.
func (j *taskJudge) progress(t *trace.Trace, entries []ShellEntry) TaskProgress {
	for n := len(j.states) - 1; n < len(entries); n++ {
		state := j.states[n]
		if !state.Solved {
			operations := j.reader.read(t, entries[n].From, entries[n].To)
			if n >= len(j.task.Setup) {
				state = j.advance(state, operations)
			}
		}
		j.states = append(j.states, state)
	}
	return j.states[len(entries)].TaskProgress
}

// advance returns the state after a command that caused the given operations.
func (j *taskJudge) advance(state taskState, operations []operation) taskState {
	state.Commands++
	state.waiting = slices.Clone(state.waiting)
	for _, op := range operations {
		fields := op.fields()
		for i, step := range slices.Backward(j.task.Steps) { // backward, so that an operation completes only one step
			completed, remaining := step.match(state.waiting[i], op, fields)
			if i > 0 {
				state.waiting[i] = remaining
			}
			switch {
			case len(completed) == 0:
			case i == len(j.task.Steps)-1:
				state.Steps, state.Solved = len(j.task.Steps), true
				return state
			default:
				all := slices.Concat(state.waiting[i+1], completed)
				state.waiting[i+1] = all[max(0, len(all)-maxAttempts):]
			}
		}
	}
	for i, attempts := range state.waiting {
		if len(attempts) > 0 {
			state.Steps = i
		}
	}
	return state
}

// match returns the attempts that an operation carries past the step, and those that may still complete it later.
func (s TaskStep) match(attempts []attempt, op operation, fields map[string]any) (completed, remaining []attempt) {
	for _, a := range attempts {
		holds := func(f *expression.Formula) bool {
			v, err := f.Eval(fields, a)
			return err == nil && v == true // an index that is out of range does not match
		}
		if holds(s.when) {
			next := maps.Clone(a)
			next[s.name] = op
			completed = append(completed, next)
		}
		if s.unless == nil || !holds(s.unless) {
			remaining = append(remaining, a)
		}
	}
	return completed, remaining
}
