package trace

import (
	"fmt"
	"time"
)

// Time is the number of nanoseconds since the start of a run. It is virtual time in a simulation and elapsed time on
// real servers.
type Time int64

// Forever is later than any other Time.
const Forever = Time(1<<63 - 1)

// SimulatedEpoch is the date at which simulated runs begin.
var SimulatedEpoch = time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)

// Add returns t+d, or Forever if adding a positive d overflows.
func (t Time) Add(d time.Duration) Time {
	if sum := t + Time(d); d < 0 || sum >= t {
		return sum
	}
	return Forever
}

// Sub returns the duration t-u.
func (t Time) Sub(u Time) time.Duration { return time.Duration(t - u) }

// Milliseconds returns t as a whole number of milliseconds, discarding the fraction.
func (t Time) Milliseconds() int64 { return int64(t) / 1e6 }

// String formats t as seconds with three decimals, such as "12.345".
func (t Time) String() string {
	ms := t.Milliseconds()
	sign := ""
	if ms < 0 {
		sign, ms = "-", -ms
	}
	return fmt.Sprintf("%s%d.%03d", sign, ms/1000, ms%1000)
}
