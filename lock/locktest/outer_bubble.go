package locktest

import (
	"context"
	"runtime/debug"
	"sync"

	"lockstep/internal/program"
)

// This file serves a test that calls this package inside a synctest bubble of its own. Bubbles cannot be nested, and the runs cannot
// share that one, because the goroutines of their crashed clients would keep it from ending.

// isInBubble reports whether the calling goroutine is in a synctest bubble.
func isInBubble() bool { return program.ParseGoroutine(string(debug.Stack())).Bubble != "" }

// outsideJobs takes functions to run outside any bubble. Only a goroutine that is outside can start another there.
var outsideJobs = make(chan func())

func init() {
	go func() {
		for job := range outsideJobs {
			go job()
		}
	}()
}

// outsideBubble calls f on a goroutine outside any bubble, and waits for it.
func outsideBubble(f func()) {
	var running sync.Mutex // a channel or a WaitGroup would belong to the caller's bubble
	running.Lock()
	outsideJobs <- func() {
		defer running.Unlock()
		f()
	}
	running.Lock()
}

// An unbubbled is the test of a bubble, for use outside it.
type unbubbled struct{ reporter }

// Context does not return the test's context, whose channel belongs to the bubble.
func (unbubbled) Context() context.Context { return context.Background() }
