package chart

import (
	"context"
	"errors"

	"lockstep/internal/presentation/releasecost"
)

// An Entrant is one of the locks in the chart.
type Entrant struct {
	Name string
	// Measure runs the lock with n clients and returns the cost of that run. It returns ErrStuck if a client waits forever.
	// A screen makes one call at a time.
	Measure func(ctx context.Context, n int) (releasecost.Cost, error)
}

// ErrStuck reports that a client waits forever, which makes the cost meaningless.
var ErrStuck = errors.New("a client waits forever")

// ErrIncomparable reports that a run has another setting or does other work than those beside it, so that its cost would mislead.
var ErrIncomparable = errors.New("the run does different work")

// A RefusedError reports that real servers do not accept a connection for each client of a run.
type RefusedError struct{ Err error }

func (e RefusedError) Error() string { return e.Err.Error() }
func (e RefusedError) Unwrap() error { return e.Err }
