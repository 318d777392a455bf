package view

import (
	"time"

	"lockstep/trace"
)

// A Countdown is what remains of a session's timeout. Once nothing is left, the session expires at the server's next tick.
type Countdown struct {
	Left, Timeout time.Duration // 0 ≤ Left ≤ Timeout

	// IsUpperBound is set if the index does not have the session's last contact, so that the timeout may pass sooner.
	IsUpperBound bool
}

// Countdowns gives the countdowns at a cursor. It is valid until the cursor moves.
type Countdowns struct {
	cursor   *trace.Cursor
	sessions map[int64]*Lifetime // nil beyond the index
}

// CountdownsAt returns the countdowns at a cursor.
func CountdownsAt(c *trace.Cursor) Countdowns {
	if c.N() > MaxLifetimeEvents {
		return Countdowns{cursor: c}
	}
	return Countdowns{c, LifetimesOf(c.Trace()).sessions}
}

// Of returns the countdown of an open session at time now, which is that of the cursor or later.
func (c Countdowns) Of(session int64, now trace.Time) Countdown {
	s := c.cursor.State().Sessions[session]
	countdown := Countdown{Timeout: timeoutOf(s), IsUpperBound: true}
	due := s.Deadline
	if l := c.sessions[session]; l != nil && l.Start().Event < c.cursor.N() {
		timers := upTo(l.Timers, c.cursor.N())
		due = timers[len(timers)-1].Due()
		countdown.IsUpperBound = false
	}
	countdown.Left = max(0, min(due.Sub(now), countdown.Timeout))
	return countdown
}
