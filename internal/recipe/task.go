package recipe

import (
	"go.starlark.net/starlark"

	"lockstep/internal/recipe/observe"
)

// task holds the state that built-ins keep for an interpreter thread. Every thread in this package has one.
type task struct {
	lock   *Lock        // nil for code that runs outside a client, such as a file's top level
	hidden *hiddenState // nil unless the recipe is instrumented
	catch  *catchScope  // innermost running call of the "catch" built-in, or nil
	call   int          // value of lock.calls when the task was started

	shownOperands map[*observe.Line][]shownOperand // nil unless the recipe reports its values
}

// taskKey is the thread-local key of a thread's task.
const taskKey = "task"

// taskOf returns the task of a thread created by newThread.
func taskOf(t *starlark.Thread) *task { return t.Local(taskKey).(*task) }

// newThread returns the thread of a new task. The lock may be nil.
func newThread(l *Lock) *starlark.Thread {
	thread, t := &starlark.Thread{OnMaxSteps: cancelOnMaxSteps}, &task{lock: l}
	thread.SetLocal(taskKey, t)
	thread.SetMaxExecutionSteps(maxSteps)
	if l != nil && l.recipe.analysis != nil {
		t.hidden = &hiddenState{thread: thread, lock: l}
		l.threads = append(l.threads, t.hidden)
	}
	return thread
}
