package lapse

import (
	"time"

	"lockstep/trace"
)

// A RunClock estimates the time of a live run between its events. The zero value is ready to use.
type RunClock struct {
	start time.Time // the latest wall-clock time at which the run can have started
}

// Now returns the time of a run whose latest event, as of the given wall-clock time, happened at latest. Events are seen after
// they happen, so the result is never ahead of the run.
func (c *RunClock) Now(latest trace.Time, wall time.Time) trace.Time {
	if start := wall.Add(-time.Duration(latest)); c.start.IsZero() || start.Before(c.start) {
		c.start = start
	}
	return trace.Time(wall.Sub(c.start))
}
