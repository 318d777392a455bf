package zk

import "time"

// Timing holds the parameters that determine when sessions expire.
type Timing struct {
	Tick    time.Duration // the servers' tickTime
	Timeout time.Duration // the negotiated session timeout
	// Ensemble is set if there are several servers, so that a client may be connected to a follower.
	Ensemble bool
	// Slack is the tolerance for scheduling delays on real servers. It is 0 in a simulation.
	Slack time.Duration
}

// LatestExpiry returns the maximum time from a session's last packet to its expiry, if the servers are healthy.
//
// A server checks for expired sessions once per tick, which adds up to a tick to the timeout. In an ensemble, the
// leader does the checking and followers report activity twice per tick, which adds up to another half tick. See
// TestSessionExpiryTiming in realzk/ensemble, which checks the bounds on real servers.
func (t Timing) LatestExpiry() time.Duration {
	if t.Ensemble {
		return t.Timeout + t.Tick + t.Tick/2
	}
	return t.Timeout + t.Tick
}
