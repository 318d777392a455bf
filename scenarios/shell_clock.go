package scenarios

import (
	"time"

	"lockstep/trace"
)

// A realClock continues the time of a trace on real servers while nothing is recorded, as after the only client has crashed. It
// is never ahead of the trace's own clock, so a countdown does not end early.
type realClock struct {
	start time.Time // the latest moment at which the trace can have started
}

// read returns the trace's time at a moment, given the time of its last event.
func (c *realClock) read(now time.Time, lastEvent trace.Time) trace.Time {
	if start := now.Add(-lastEvent.Sub(0)); c.start.IsZero() || start.Before(c.start) {
		c.start = start
	}
	return trace.Time(now.Sub(c.start))
}
