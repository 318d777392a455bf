package recipe

import (
	"errors"
	"fmt"

	"go.starlark.net/starlark"

	"lockstep/internal/database"
	"lockstep/internal/record/recipelog"
	"lockstep/trace"
)

// Probe is an optional interface that an [Env] implements to observe the calls into a recipe, as the model checker
// does.
type Probe interface {
	// Enter is called before one of the recipe's entry points, such as "acquire", runs.
	Enter(l *Lock, function string)
	// Leave is called when an entry point has returned.
	Leave(l *Lock, r Return)
	// Waiting is called before an entry point blocks in the "wait" or "pause" built-in, or in the delay between two
	// retries.
	Waiting()
	// TaskFailed is called when an error ends a background task.
	TaskFailed(r Return)
}

// timeProbe is an optional interface of a [Probe]. TimePassed is called with the argument of noteTimePassed.
type timeProbe interface {
	TimePassed(recipelog.Kind)
}

// noteTimePassed records that the running entry point, if any, has used some of its time. kind is PauseEnd, WaitTimeout
// or DeadlinePassed. It is not called for a pause before the entry point's first request, which only delays its start.
func (l *Lock) noteTimePassed(kind recipelog.Kind) {
	if !l.inEntryPoint {
		return
	}
	l.timePassed = true
	if p, ok := l.probe.(timeProbe); ok {
		p.TimePassed(kind)
	}
}

// Return describes how a call into a recipe ended.
type Return struct {
	Function string
	// Result describes the value that the function returned, as its type followed by its truth value. It is set only
	// for "holds", and for "acquire" if the value is invalid.
	Result   string
	Err      error           // nil on success
	At       trace.SourcePos // position at which Err occurred
	Explicit bool            // Err comes from fail("reason")
	// TimedOut is set if the client gave up waiting, a SQL statement in "acquire" timed out, or the recipe called
	// fail("reason") after a timeout, after reading the clock, or after a pause that followed a request.
	TimedOut bool
}

// failError is the error that a recipe raises with fail("reason"). Its text is the reason.
type failError string

func (e failError) Error() string { return string(e) }

func (l *Lock) describeReturn(function string, v starlark.Value, err error) Return {
	r := Return{Function: function, Err: l.handleError(err)}
	if v != nil && isNotableResult(function, v) {
		r.Result = fmt.Sprint(v.Type(), v.Truth())
	}
	if eval, ok := errors.AsType[*starlark.EvalError](err); ok {
		for _, f := range eval.CallStack {
			if f.Pos.Line > 0 {
				r.At = trace.SourcePos{File: f.Pos.Filename(), Line: f.Pos.Line}
			}
		}
	}
	if r.Err == errReturnedFalse && r.At.Line == 0 {
		at := l.recipe.globals[function].(*starlark.Function).Position()
		r.At = trace.SourcePos{File: at.Filename(), Line: at.Line}
	}
	_, r.Explicit = r.Err.(failError)
	statementTimedOut := function == "acquire" && database.TimedOut(r.Err)
	failedAfterWaiting := r.Explicit && l.timePassed
	r.TimedOut = r.Err == ErrGaveUp || statementTimedOut || failedAfterWaiting
	return r
}

// isNotableResult reports whether [Return.Result] describes the value v that a function returned. It does so for any
// result of holds, and for a result of acquire other than None, a boolean or a string.
func isNotableResult(function string, v starlark.Value) bool {
	if function == "acquire" {
		return v != starlark.None && !isBool(v) && !is[starlark.String](v)
	}
	return function == "holds"
}
