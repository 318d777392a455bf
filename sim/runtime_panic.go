package sim

import "lockstep/internal/text/termtext"

// unwindSignal is the panic value that unwinds a task's stack when its process stops.
type unwindSignal struct{}

// String explains the panic if no task recovers it, because the call came from outside the program.
//
//i18n:ignore a panic for the author of a Go program
func (unwindSignal) String() string {
	return "sim: called after the process has crashed, or its world has been closed"
}

// refuseCall is the yield function of a Runtime whose tasks are all blocked or finished. Any call then comes from outside the
// program. Refusing it here keeps that check out of [Runtime.Call], which must stay small.
func refuseCall(taskRequest) bool {
	panic("sim: called outside the program of the process; only that program and the tasks that it starts may use its client")
}

// recoverTask is deferred by each task. It keeps a panic for [Proc.run], which stops the world.
func (r *Runtime) recoverTask() {
	value := recover()
	if value == nil || r.closing { // a process that has crashed would not really run its deferred calls
		return
	}
	r.panicErr = termtext.PanicError(value)
}

// SkipPanicChecks makes the calls of a program faster if it has no deferred calls that block. Otherwise, each call inspects its
// task's stack, so that such a call cannot hide a panic. It must be called before the process starts.
func (p *Proc) SkipPanicChecks() *Proc {
	p.skipsPanicChecks = true
	return p
}

// withPanicCheck returns a yield function that first notes whether the task is panicking.
func (r *Runtime) withPanicCheck(co *coroutine, yield func(taskRequest) bool) func(taskRequest) bool {
	return func(req taskRequest) bool {
		co.unfinishedPanic = termtext.UnfinishedPanic()
		if co.unfinishedPanic != nil {
			r.proc.world.hasSeenPanic = true
		}
		isResumed := yield(req)
		co.unfinishedPanic = nil
		return isResumed
	}
}

// unfinishedPanic returns an error if a task has panicked, and is blocked in a deferred call.
func (p *Proc) unfinishedPanic() error {
	if p.runtime == nil || !p.world.hasSeenPanic {
		return nil
	}
	for _, co := range p.runtime.tasks {
		if co.unfinishedPanic != nil {
			return p.withOrigin(co.unfinishedPanic)
		}
	}
	return nil
}

// errOrUnfinishedPanic returns the error that stopped the world, or else a panic that a deferred call holds up. Such a panic
// does not stop the world, because the call may yet return, and the panic's value is then known.
func (w *World) errOrUnfinishedPanic() error {
	if w.err != nil || !w.hasSeenPanic {
		return w.err
	}
	for i := range w.nodes {
		if p, ok := w.nodes[i].node.(*Proc); ok {
			if err := p.unfinishedPanic(); err != nil {
				return err
			}
		}
	}
	return nil
}
