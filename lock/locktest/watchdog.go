package locktest

import (
	"fmt"
	"strings"
	"sync/atomic"
	"time"

	"lockstep/internal/program"
)

// A watchdog keeps a lock that blocks the simulator from hanging the test. Go cannot stop a goroutine, so the watchdog abandons it.
type watchdog struct {
	limit    time.Duration
	aborts   chan error  // has room for one
	hasFired atomic.Bool // an operation was abandoned, and may still be running
}

// A stuckError reports that a test did not get control back from the lock.
type stuckError struct {
	limit time.Duration
	rule  string   // that the lock may have broken
	calls []string // the stack of the lock's code that was running, or nil if that is not known
}

func (e *stuckError) Error() string {
	text := fmt.Sprintf("The test has waited %v of real time for the lock, and cannot tell whether it is correct.", e.limit)
	return strings.Join(append([]string{text, e.rule}, e.calls...), "\n")
}

const envRule = "It must block only through its Env and its client: not on a channel, on a mutex, in time.Sleep or in an endless loop."

// abort makes the watchdog abandon the operation in progress at once. It may be called from any goroutine.
func (w *watchdog) abort(cause error) {
	select {
	case w.aborts <- cause:
	default:
	}
}

// run calls the operation on another goroutine, and waits for it until the limit.
func (w *watchdog) run(operation func() error) error {
	done := make(chan error, 1)
	go func() {
		err := program.ErrGoexit
		defer func() { done <- err }()
		err = operation()
	}()
	timer := time.NewTimer(w.limit)
	defer timer.Stop()
	select {
	case err := <-done:
		return err
	case err := <-w.aborts:
		w.hasFired.Store(true)
		return err
	case <-timer.C:
		calls := runningLockCalls()
		w.hasFired.Store(true)
		return &stuckError{w.limit, envRule, calls}
	}
}

// runningLockCalls returns the calls of the newest simulated task that is not suspended. Older ones belong to other tests.
func runningLockCalls() (calls []string) {
	newest := 0
	for _, g := range program.Goroutines() {
		isTask := g.IsIn("lockstep/sim.(*Runtime)")
		if isTask && !strings.HasPrefix(g.State, "coroutine") && g.ID > newest {
			newest = g.ID
			calls = g.Listing()
		}
	}
	return calls
}
