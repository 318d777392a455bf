package locktest

import (
	"errors"
	"fmt"
	"runtime"
	"strings"
	"sync/atomic"
	"time"
)

// A watchdog keeps a lock that blocks the simulator from hanging the test. Go cannot stop a goroutine, so the watchdog abandons it.
type watchdog struct {
	limit    time.Duration
	hasFired atomic.Bool // an operation was abandoned, and may still be running
}

// A stuckError reports that the simulator did not get control back from the lock.
type stuckError struct {
	limit time.Duration
	calls []string // the stack of the lock's code that was running, or nil if that is not known
}

func (e *stuckError) Error() string {
	text := fmt.Sprintf("The simulator has waited %v of real time for the lock, and cannot tell whether it is correct.\n"+
		"A lock must block only through its Env and its client: not on a channel, on a mutex, in time.Sleep or in an endless loop.", e.limit)
	return strings.Join(append([]string{text}, e.calls...), "\n")
}

var errGoexit = errors.New("the lock has called runtime.Goexit, as t.Fatal does; return an error instead")

// run calls the operation on another goroutine, and waits for it until the limit.
func (w *watchdog) run(operation func() error) error {
	done := make(chan error, 1)
	go func() {
		err := errGoexit
		defer func() { done <- err }()
		err = operation()
	}()
	timer := time.NewTimer(w.limit)
	defer timer.Stop()
	select {
	case err := <-done:
		return err
	case <-timer.C:
		calls := runningLockCalls()
		w.hasFired.Store(true)
		return &stuckError{w.limit, calls}
	}
}

// runningLockCalls returns the calls of the newest simulated task that is not suspended. Older ones belong to other tests.
func runningLockCalls() (calls []string) {
	buffer := make([]byte, 1<<20)
	newest := 0
	for stack := range strings.SplitSeq(string(buffer[:runtime.Stack(buffer, true)]), "\n\n") {
		var id int
		var state string
		if _, err := fmt.Sscanf(stack, "goroutine %d %s", &id, &state); err != nil {
			continue
		}
		isTask := strings.Contains(stack, "lockstep/sim.(*Runtime)")
		if isTask && !strings.HasPrefix(state, "[coroutine") && id > newest {
			newest = id
			calls = lockCalls(stack)
		}
	}
	return calls
}
