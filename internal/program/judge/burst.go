package judge

import "lockstep/trace"

// This file decides whether a burst has used up the retries of a call. Only then has the lock's error handling run.

// A burstStage tells how far a call has got since a burst hit it.
type burstStage int

const (
	noBurst        burstStage = iota
	losing                    // no request has got through
	gettingThrough            // a request has been served, which may be a retry or the cleanup after the last one
	waitingAgain              // the call has gone back to waiting for the lock, so a retry has succeeded
)

// A lossCount is a number of requests that a burst has lost.
type lossCount int

// several reports whether more than one request was lost. If the first loss ends the call, the burst is an ordinary loss.
func (n lossCount) several() bool { return n > 1 }

// advanceBurst records that a request of c has been served.
func (c *Client) advanceBurst(m trace.Msg) {
	switch {
	case c.burst == noBurst || m.Class != trace.Request:
	case c.WaitsOn != "" || c.repeats >= MinRepeats:
		c.burst = waitingAgain
	case c.burst == losing:
		c.burst = gettingThrough
	}
}

// endBurst judges the return of a call that a burst may have hit. A call that returns before any request has got through
// has stopped retrying, even if it hides the error.
func (s *State) endBurst(c *Client, e Event) {
	failedAfterCleanup := c.burst == gettingThrough && e.Kind != Succeeded
	if c.burst == losing || failedAfterCleanup {
		s.RetriesUsedUp = true
	}
	c.burst = noBurst
}

// noteBurstLoss counts a lost request if it is part of a burst. A loss is separate once a request has got through or the
// call has returned.
func (s *State) noteBurstLoss(c *Client) {
	if c.burst != losing {
		return
	}
	c.burstLosses++
	c.attemptLosses++
	if c.burstLosses.several() {
		s.triggers |= AfterBurst
	}
}
