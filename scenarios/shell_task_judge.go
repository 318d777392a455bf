package scenarios

import (
	"cmp"
	"maps"
	"slices"
	"strings"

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

// satisfies reports whether a condition holds for an operation's fields. One that fails, for example because an index is
// out of range, does not.
func (a attempt) satisfies(f *expression.Formula, fields map[string]any) bool {
	v, err := f.Eval(a, fields)
	return err == nil && v == true
}

// A taskState is the result of judging some commands. Its slices are immutable.
type taskState struct {
	TaskProgress
	waiting [][]attempt // for each step, the attempts that have completed the steps before it
	holders map[string]ShellHolder

	feedback   feedback // on the last command
	conclusion string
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
	reader := operationReader{sequential: map[int64]bool{}, data: map[int64]string{}, writers: map[znodeVersion]string{}}
	return &taskJudge{task: task, reader: reader, states: []taskState{start}}
}

// forget discards the states after the first n commands, because the later commands are being replaced.
func (j *taskJudge) forget(n int) {
	if j != nil {
		j.states = j.states[:min(len(j.states), n+1)]
	}
}

// stateAfter judges the entries that it has not seen yet, and returns the state after the last.
func (j *taskJudge) stateAfter(t *trace.Trace, entries []ShellEntry) taskState {
	for n := len(j.states) - 1; n < len(entries); n++ {
		state, operations := j.states[n], j.reader.read(t, entries[n].From, entries[n].To)
		state.holders = j.task.holdersAfter(state.holders, operations)
		state.feedback = feedback{}
		if !state.Solved && n >= len(j.task.Setup) {
			state = j.judge(state, entries[n].Command, operations, abbreviatesPath(t, entries[n]))
		}
		j.states = append(j.states, state)
	}
	return j.states[len(entries)]
}

// hiddenReads maps a command to a read that zkCli sends for it without showing the result. The learner did not ask for
// that read, so it is not a mistake.
var hiddenReads = map[string]string{"ls": "get", "deleteall": "get_children"}

// judge returns the state after a learner's command. A command that completes the current step is never a mistake.
// A typo does not count against par.
func (j *taskJudge) judge(before taskState, command string, operations []operation, isTypo bool) taskState {
	state := j.advance(before, operations)
	_, text := cutClient(command)
	verb, _, _ := strings.Cut(strings.TrimSpace(text), " ")
	advanced := state.Steps > before.Steps
	acts := verb == "sleep" || verb == "connect" || slices.ContainsFunc(operations, operation.acts)
	isCounted := acts && !isTypo
	if advanced || isCounted {
		state.Commands++
	}
	if advanced {
		return state
	}
	if verb == "sleep" && len(operations) == 0 {
		operations = j.reader.idleSleep()
	}
	operations = slices.DeleteFunc(operations, func(op operation) bool { return op.Op == hiddenReads[verb] && op.Error == "" })
	state.feedback = j.mistake(before, operations)
	return state
}

// mistake returns the feedback on operations that did not complete the current step, in terms of the latest attempt. It
// returns none if they are not a mistake in some attempt, because the learner may be following that one.
func (j *taskJudge) mistake(state taskState, operations []operation) (f feedback) {
	mistakes := slices.Concat(j.task.Steps[state.Steps].mistakes, j.task.mistakes)
	for _, a := range state.waiting[state.Steps] {
		f = firstRemark(mistakes, operations, a)
		if f.text == "" {
			break
		}
	}
	return f
}

// advance returns the progress after some operations.
func (j *taskJudge) advance(state taskState, operations []operation) taskState {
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
				state.conclusion = cmp.Or(firstRemark(j.task.conclusions, []operation{op}, completed[len(completed)-1]).text, j.task.Conclusion)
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
		if a.satisfies(s.when, fields) {
			next := maps.Clone(a)
			next[s.name] = op
			completed = append(completed, next)
		}
		if s.unless == nil || !a.satisfies(s.unless, fields) {
			remaining = append(remaining, a)
		}
	}
	return completed, remaining
}
