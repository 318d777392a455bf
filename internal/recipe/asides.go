package recipe

import (
	"cmp"
	"errors"
	"time"

	"go.starlark.net/starlark"
	"go.starlark.net/syntax"

	"lockstep/internal/record/recipelog"
	"lockstep/internal/text/mistake"
)

// asideRecorder is an optional interface of an [Env]. AsideRecorder returns nil if the run keeps no asides.
type asideRecorder interface {
	AsideRecorder() func(recipelog.Aside)
}

// recordAt records an aside at the line that a thread is executing.
func (l *Lock) recordAt(t *starlark.Thread, kind recipelog.Kind, d time.Duration) {
	if l.record == nil {
		return
	}
	stack := t.CallStack()
	origin, isTask := t.Local(originKey).(syntax.Position)
	if isTask {
		stack = append(starlark.CallStack{{Pos: origin}}, stack...)
	}
	a := recipelog.Aside{Kind: kind, Duration: d, InTask: isTask}
	if l.reporter != nil {
		a.CallerLine = l.callerOfWrapper(t)
	}
	l.recordIn(stack, a)
}

func (l *Lock) recordIn(stack starlark.CallStack, a recipelog.Aside) { l.record(l.locate(stack, a)) }

// locate returns a with the lines of the main file that are on a call stack.
func (l *Lock) locate(stack starlark.CallStack, a recipelog.Aside) recipelog.Aside {
	for _, frame := range stack {
		if frame.Pos.Line > 0 && frame.Pos.Filename() == l.recipe.Sources[0].File {
			a.Line = frame.Pos.Line
			a.OuterLine = cmp.Or(a.OuterLine, a.Line)
		}
	}
	return a
}

// recordCall records the start of an entry point, at the line of its definition.
func (l *Lock) recordCall(name string, f starlark.Value) {
	if l.record == nil {
		return
	}
	l.recordIn(definitionOf(f), recipelog.Aside{Kind: recipelog.Call, Function: name, Text: l.vars.mode})
}

func definitionOf(function starlark.Value) starlark.CallStack {
	if f, ok := function.(*starlark.Function); ok {
		return starlark.CallStack{{Pos: f.Position()}}
	}
	return nil
}

// recordReturn records the end of an entry point or a background task. err is the interpreter's error, or nil.
func (l *Lock) recordReturn(function string, err error) {
	if l.record == nil {
		return
	}
	a := recipelog.Aside{Kind: recipelog.Return, Function: function}
	if failure, ok := errors.AsType[operationError](err); ok {
		a.Halts = asUnsupported(err) != nil
		if failure.error != ErrGaveUp {
			a.Text = failure.Error()
		}
	} else if err != nil {
		a.Halts = true
		a.Text = err.Error()
		if located, ok := errors.AsType[*mistake.Error](l.recipe.haltReason(err)); ok {
			a.Text = located.Message()
		}
	}
	var stack starlark.CallStack
	if eval, ok := errors.AsType[*starlark.EvalError](err); ok {
		stack = eval.CallStack
	} else if a.Text != "" { // acquire returned False
		stack = definitionOf(l.recipe.globals[function])
	}
	l.recordIn(stack, a)
}
