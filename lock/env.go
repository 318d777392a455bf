// Package lock defines [Env], which is all that a lock sees of its runtime. A lock that uses only an Env and a [zk.Client] runs
// unchanged in the simulator and on real servers. Package [lockstep/lock/locktest] tests it on both.
//
// The folder recipes has the built-in locks, which are written in Starlark; see docs/recipes.md.
package lock

import (
	"time"

	"lockstep/zk"
)

// Env provides everything that a lock needs apart from its servers: waiting, time, identity and background tasks.
// The simulator, the model checker and runs on real servers each implement it, so the same lock runs on all three.
//
// An Env belongs to one client. The client's tasks are scheduled cooperatively: only one runs at a time, and another
// can take over only while it is blocked in a call to the Env or to a server. Locks therefore need no mutexes.
type Env interface {
	// Wait blocks until one of the sources has fired, and returns that source. If several have fired, it returns the
	// first in the list. A nil source never fires.
	Wait(sources ...zk.Source) zk.Source

	// After returns a timer that fires once d has elapsed. Passing the same timer to several calls of Wait limits
	// their total time.
	After(d time.Duration) zk.Source

	// Pause is like After, but for recurring work such as a retry or a lease renewal. Its timers do not keep a run
	// alive: the run may end while they are still pending.
	Pause(d time.Duration) zk.Source

	// Stop releases a timer from After or Pause, which must not be waited for afterwards. Calling Stop is optional,
	// but a timer that is not stopped is retained until it is due.
	Stop(timer zk.Source)

	// Mark records the current time for use with Passed.
	Mark() Mark

	// Passed reports whether d has elapsed since a mark. It returns a boolean instead of the elapsed time so that
	// clients whose histories differ only in timing have equal states.
	Passed(since Mark, d time.Duration) bool

	// Name returns the client's name, which stays the same across restarts.
	Name() string

	// Unique returns a token that begins with the client's name. It differs from the tokens of all other clients, and
	// from those that this client received before a restart. A lock can put it in the name of a sequential znode, to
	// find that znode if the reply to its create is lost.
	Unique() string

	// Now returns the time on the client's wall clock.
	Now() time.Time

	// Go starts a background task of the client.
	Go(name string, task func())

	// Stand records the recipe line that the client is executing. Its next request or wait is attributed to that line.
	Stand(file string, line int)

	// Halt stops the whole run because the recipe has a bug or uses an unsupported feature. It does not return.
	Halt(err error)
}

// Mark is an opaque point in time, returned by [Env.Mark].
type Mark int64
