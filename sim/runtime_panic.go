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
