package overview

import (
	"slices"
	"time"

	"lockstep/trace"
)

// Real servers take different times to reach the same point of a script. To play their runs side by side, the overview uses an
// aligned clock. Before the crash, it advances by one second for each key moment of a run. From the crash on, it shows real time.

// crashTime is the time of every run's crash on the aligned clock. It leaves room for all earlier moments.
const crashTime = trace.Time(time.Hour)

// align moves the moments of a run with an outage to the aligned clock.
func (r *run) align() {
	r.isAligned = true
	for i := range r.moments {
		m := &r.moments[i]
		m.event.At = r.timeOf(m.event.N)
		m.rank = 0
	}
}

// timeOf returns the time of an event on the overview's clock.
func (r *run) timeOf(event int) trace.Time {
	at := r.cursor.At(event).At
	switch {
	case !r.isAligned:
		return at
	case event >= r.outage.crash:
		return crashTime + at - r.outage.at
	}
	passed := slices.IndexFunc(r.moments, func(m moment) bool { return m.event.N > event })
	return trace.Time(time.Duration(passed) * time.Second)
}

// describeAligned formats a time of the aligned clock.
func describeAligned(at trace.Time) string {
	if at < crashTime {
		return msg.T("clock.before")
	}
	return msg.T("clock.after", "time", tenths(at.Sub(crashTime)))
}
