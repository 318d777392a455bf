package tier

import (
	"context"
	"testing"
	"time"
)

// This file bounds the waits in tests that run servers, browsers or other programs.

// WaitTimeout limits a wait. It is far longer than a slow machine needs, so that it detects only hangs.
const WaitTimeout = 5 * time.Minute

// WaitContext returns a context that ends after [WaitTimeout], or with the test.
func WaitContext(t testing.TB) context.Context {
	ctx, cancel := context.WithTimeout(t.Context(), WaitTimeout)
	t.Cleanup(cancel)
	return ctx
}

// Poll calls cond repeatedly, and reports whether it returned true within [WaitTimeout].
func Poll(cond func() bool) bool {
	for deadline := time.Now().Add(WaitTimeout); !cond(); time.Sleep(20 * time.Millisecond) {
		if time.Now().After(deadline) {
			return false
		}
	}
	return true
}

// Eventually is like [Poll], but fails the test on timeout, with a message that includes what.
func Eventually(t *testing.T, what string, cond func() bool) {
	t.Helper()
	if !Poll(cond) {
		t.Fatalf("timed out after %v waiting for %s", WaitTimeout, what)
	}
}
