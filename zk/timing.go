package zk

import (
	"cmp"
	"fmt"
	"math"
	"time"
)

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

// maxSessionTimeout is the longest timeout that the protocol can encode.
const maxSessionTimeout = math.MaxInt32 * time.Millisecond

// A TimeoutRange holds a server's minSessionTimeout and maxSessionTimeout. A zero field selects ZooKeeper's default,
// which is 2 ticks for Min and 20 ticks for Max.
type TimeoutRange struct{ Min, Max time.Duration }

func (r TimeoutRange) bounds(tick time.Duration) (low, high time.Duration) {
	return cmp.Or(r.Min, 2*tick), cmp.Or(r.Max, 20*tick)
}

// Negotiate returns the session timeout that a server with the given tickTime grants. It is never longer than the protocol
// can encode.
func (r TimeoutRange) Negotiate(requested, tick time.Duration) time.Duration {
	low, high := r.bounds(tick)
	return min(max(requested, low), high, maxSessionTimeout)
}

// Validate returns an error if a server with the given tickTime cannot use the range.
func (r TimeoutRange) Validate(tick time.Duration) error {
	for _, d := range []time.Duration{r.Min, r.Max} {
		if d < 0 || d > maxSessionTimeout || d%time.Millisecond != 0 {
			return fmt.Errorf("invalid session timeout %v; expected a whole number of milliseconds from 1ms to %v", d, maxSessionTimeout)
		}
	}
	switch low, high := r.bounds(tick); {
	case low <= high:
		return nil
	case r.Min == 0:
		return fmt.Errorf("maxSessionTimeout (%v) is less than minSessionTimeout, which defaults to 2 ticks (%v)", high, low)
	case r.Max == 0:
		return fmt.Errorf("minSessionTimeout (%v) is greater than maxSessionTimeout, which defaults to 20 ticks (%v)", low, high)
	default:
		return fmt.Errorf("minSessionTimeout (%v) is greater than maxSessionTimeout (%v)", low, high)
	}
}
