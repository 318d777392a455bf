//go:build unix

package main

import (
	"testing"
	"time"
)

// waitTimeout returns a channel that fires shortly before the test binary's own deadline, which leaves time to report
// what a test was waiting for. A slow machine therefore fails only if the binary is about to time out anyway. If the
// binary has no deadline, the channel fires after an hour.
func waitTimeout(t *testing.T) <-chan time.Time {
	deadline, ok := t.Deadline()
	if !ok {
		return time.After(time.Hour)
	}
	left := time.Until(deadline)
	return time.After(left - min(10*time.Second, left/2))
}

// await calls f, which may block, and returns its error. On timeout, it fails the test with a message that includes
// what.
func await(t *testing.T, what string, f func() error) error {
	t.Helper()
	done := make(chan error, 1)
	go func() { done <- f() }()
	select {
	case err := <-done:
		return err
	case <-waitTimeout(t):
		t.Fatalf("timed out waiting for %s", what)
		return nil
	}
}
