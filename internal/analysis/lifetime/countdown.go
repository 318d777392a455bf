package lifetime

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

// CountdownOf returns the countdown of an open session at time now, which is that of the cursor or later.
func CountdownOf(c *trace.Cursor, session int64, now trace.Time) Countdown {
	s := c.State().Sessions[session]
	countdown := Countdown{Timeout: timeoutOf(s), IsUpperBound: true}
	due := s.Deadline
	if l, ok := SessionAt(c, session); ok {
		due = l.Timer().Due()
		countdown.IsUpperBound = false
	}
	countdown.Left = max(0, min(due.Sub(now), countdown.Timeout))
	return countdown
}

// SessionAt returns the life of a session up to the cursor, and reports whether the index has it.
func SessionAt(c *trace.Cursor, session int64) (Life, bool) {
	if c.N() > MaxEvents {
		return Life{}, false
	}
	l := Of(c.Trace()).sessions[session]
	if l == nil || l.Start().Event >= c.N() {
		return Life{}, false
	}
	return l.UpTo(c.N()), true
}
