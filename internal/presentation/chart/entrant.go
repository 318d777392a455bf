package chart

import (
	"context"
	"errors"
)

// An Entrant is one of the locks in the chart.
type Entrant struct {
	Name string
	// Requests runs the lock with n clients and returns the total number of requests. It returns ErrStuck if a client
	// waits forever. A screen makes one call at a time.
	Requests func(ctx context.Context, n int) (int, error)
}

// ErrStuck reports that a client waits forever, which makes the request count meaningless.
var ErrStuck = errors.New("a client waits forever")

// ErrIncomparable reports that a run has another setting or does other work than those beside it, so that its request count would mislead.
var ErrIncomparable = errors.New("the run does different work")

// A RefusedError reports that real servers do not accept a connection for each client of a run.
type RefusedError struct{ Err error }

func (e RefusedError) Error() string { return e.Err.Error() }
func (e RefusedError) Unwrap() error { return e.Err }
