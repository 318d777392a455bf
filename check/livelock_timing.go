package check

import (
	"slices"

	"lockstep/check/internal/client"
)

// longSleep is a delay that outlasts the attempts of all clients on a fast network.
const longSleep = 25 * soloRoundTrip

// canSleepOnTime reports whether the long sleeps in a strongly connected component can elapse on a fast network. That
// takes a state in which none of the sleepers has a request in flight. Without this rule, clients that back off would
// appear to livelock, because the attempt of one could always last through the sleep of another.
func (s *searcher) canSleepOnTime(states []uint32) bool {
	var sleepers uint16     // bit set of the clients that sleep for long with nothing else to do
	var activeSets []uint16 // for each state, the bit set of the clients with a message in flight
	w := s.newWorld()
	for _, state := range states {
		var active uint16
		for i, c := range s.graph.load(int(state), w).clients {
			if w.hasMessageInFlight(i) {
				active |= 1 << i
			} else if sleepsLong(c.Timers) {
				sleepers |= 1 << i
			}
		}
		activeSets = append(activeSets, active)
	}
	return slices.ContainsFunc(activeSets, func(active uint16) bool { return active&sleepers == 0 })
}

// hasMessageInFlight reports whether a message is on its way to client i, or the server can serve one of its requests.
// Unlike canMove, it counts the request of a client that has yet to reconnect.
func (w *world) hasMessageInFlight(i int) bool {
	c := &w.clients[i]
	if c.CanReceive {
		return true
	}
	return len(c.Calls) > 0 && w.canServe(i)
}

// sleepsLong reports whether a client has timers, none of which wakes it before longSleep. A deadline wakes no client.
func sleepsLong(timers []client.Timer) bool {
	wakesSoon := func(t client.Timer) bool { return !t.Deadline && t.After < longSleep }
	return len(timers) > 0 && !slices.ContainsFunc(timers, wakesSoon)
}
