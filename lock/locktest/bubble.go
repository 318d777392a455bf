package locktest

import (
	"errors"
	"runtime/debug"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"lockstep/internal/program"
)

// This file runs a lock in a synctest bubble, whose clock stops unless every goroutine waits for another one or for a timer.

const (
	// inspectInterval is the real time between two looks at a bubble.
	inspectInterval = 100 * time.Millisecond

	// stopInspections is the number of looks that must find a bubble blocked. A mutex that guards a log can delay it briefly.
	stopInspections = 5
)

// A clockStop reports that a goroutine waits for something that a bubble does not control.
type clockStop struct{ waiter program.Goroutine }

func (e *clockStop) Error() string {
	text := "The lock cannot run in virtual time, because a goroutine waits in " + e.waiter.State + ":"
	advice := "Virtual time stops while a goroutine waits for a mutex, for I/O, or for a channel that was made before the run. " +
		"In place of a mutex that is held across a request, use a channel of capacity 1 that the constructor makes."
	return strings.Join(slices.Concat([]string{text}, e.waiter.Listing(), []string{advice}), "\n")
}

var errScriptBlocked = errors.New("the script has blocked outside the methods of its Run")

// A bubbles runs functions in bubbles, and abandons those that do not finish. Go cannot stop their goroutines.
type bubbles struct {
	t     *testing.T
	limit time.Duration // of real time, for which the lock may run without blocking
	beats atomic.Int64  // how often a bubble has become idle
}

func newVirtualTime(t *testing.T, limit time.Duration) *program.VirtualTime {
	b := &bubbles{t: t, limit: limit}
	waitIdle := func() {
		synctest.Wait()
		b.beats.Add(1)
	}
	return &program.VirtualTime{Run: b.run, WaitIdle: waitIdle}
}

// run calls f in a new bubble.
func (b *bubbles) run(f func()) error {
	var mainStack atomic.Pointer[[]byte]
	var hasReturned atomic.Bool
	done := make(chan struct{})
	go func() {
		defer close(done)
		// Test panics if goroutines remain, as those of a crashed client do. They stay blocked, because their clock has stopped.
		defer func() { recover() }()
		synctest.Test(b.t, func(*testing.T) {
			mainStack.Store(new(debug.Stack()))
			f()
			hasReturned.Store(true)
		})
	}()
	if err := b.watch(done, &mainStack); err != nil {
		return err
	}
	if !hasReturned.Load() {
		return errScriptBlocked
	}
	return nil
}

// watch waits until done is closed. It fails if the bubble whose first goroutine has the given stack makes no progress.
func (b *bubbles) watch(done <-chan struct{}, mainStack *atomic.Pointer[[]byte]) error {
	var stalledFor time.Duration // counted in looks, so that time in which the test is suspended does not count
	blockedLooks := 0
	for {
		beats := b.beats.Load()
		select {
		case <-done:
			return nil
		case <-time.After(inspectInterval):
		}
		if b.beats.Load() != beats || mainStack.Load() == nil {
			stalledFor = 0
			blockedLooks = 0
			continue
		}
		stalledFor += inspectInterval
		busy := busyGoroutines(program.ParseGoroutine(string(*mainStack.Load())).Bubble)
		if len(busy) == 0 || slices.ContainsFunc(busy, isRunning) {
			blockedLooks = 0
		} else {
			blockedLooks++
		}
		switch {
		case blockedLooks >= stopInspections:
			return &clockStop{busy[0]}
		case stalledFor >= b.limit && len(busy) > 0:
			return &stuckError{b.limit, "It must not loop without waiting for a request, a channel or a timer.", busy[0].Listing()}
		}
	}
}

// busyGoroutines returns the goroutines that keep the clock of a bubble from advancing.
func busyGoroutines(bubble string) []program.Goroutine {
	return slices.DeleteFunc(program.Goroutines(), func(g program.Goroutine) bool {
		return g.Bubble != bubble || strings.Contains(g.State, "(durable)")
	})
}

func isRunning(g program.Goroutine) bool {
	return g.State == "running" || g.State == "runnable" || strings.HasPrefix(g.State, "GC ")
}
