package wireclient

import (
	"runtime"
	"slices"

	"lockstep/lock"
	"lockstep/zk"
)

// Guard calls program, on the calling task, with an Env and a client that only that task and those from its Env.Go may use.
//
// A call from any other goroutine reaches neither env nor client. It passes a *[Stopped] with [ErrGoStatement] to fail, and ends its
// goroutine with [runtime.Goexit]. A task that waits for that goroutine may then block forever. The function fail runs on the
// offending goroutine, concurrently with the tasks, and may be called more than once.
func Guard(env lock.Env, client zk.Client, fail func(error), program func(lock.Env, zk.Client)) {
	g := &guard{fail: fail}
	g.run(env, client, program)
}

// A guard checks each call to an Env and a client.
type guard struct {
	fail   func(error)
	onCall func() // precedes each call from a task, unless it is nil
}

func (g *guard) run(env lock.Env, client zk.Client, program func(lock.Env, zk.Client)) {
	runAsTask(func() { program(guardedEnv{g, env}, guardClient(g, client)) })
}

// check ends the calling goroutine unless it is a task.
func (g *guard) check() {
	if !isTask() {
		g.fail(stoppedHere(ErrGoStatement))
		runtime.Goexit()
	}
	if g.onCall != nil {
		g.onCall()
	}
}

// runAsTask marks the stack of a task with its own frame. Finding that frame needs no shared state, and is several times faster than
// reading the goroutine's ID from runtime.Stack.
//
//go:noinline
func runAsTask(task func()) { task() }

// taskMark is the return address in the frame of runAsTask.
var taskMark = func() uintptr {
	var caller [1]uintptr
	runAsTask(func() { runtime.Callers(2, caller[:]) })
	return caller[0]
}()

func isTask() bool {
	var callers [16]uintptr
	for skip := 0; ; skip += len(callers) {
		n := runtime.Callers(skip, callers[:])
		if slices.Contains(callers[:n], taskMark) {
			return true
		}
		if n < len(callers) {
			return false
		}
	}
}
