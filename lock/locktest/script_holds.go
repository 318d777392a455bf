package locktest

import (
	"slices"
	"time"

	"lockstep/trace"
)

// This file asks a holder of a [Script] that is cut off whether it still holds the lock. The rule is that of the case [Partition].

// holdsOrder has a holder call Holds. It sends a yes to [Run.claimant].
const holdsOrder = "holds"

// A hold is one time that a client has held the lock.
type hold struct {
	client string
	since  trace.Time
}

// successorOf returns a client that has held the lock for a session timeout in the place of a holder whose session has expired, or "".
func (r *Run) successorOf(holder string) string {
	if !r.holds(holder) || r.holdsInOpenSession(holder) {
		return ""
	}
	for _, client := range r.clients {
		heldFor := time.Duration(r.world.Trace().End() - r.proc(client).Since)
		if r.holdsInOpenSession(client) && heldFor >= r.world.Timing().Timeout {
			return client
		}
	}
	return ""
}

// dueQuestion returns a hold whose client is cut off, has had its time to step down, and has not been asked.
func (r *Run) dueQuestion() (h hold, isDue bool) {
	if !r.offersHolds.Load() {
		return hold{}, false
	}
	for _, client := range r.clients {
		h := hold{client, r.proc(client).Since}
		if r.successorOf(client) != "" && r.isCutOff(client) && !slices.Contains(r.asked, h) {
			return h, true
		}
	}
	return hold{}, false
}

// isCutOff reports whether a client can reach no server.
func (r *Run) isCutOff(client string) bool {
	for n, node := range r.world.Trace().Nodes {
		if node.Serves() && !r.state().Links[trace.NewLinkKey(r.node(client), trace.Node(n))].Partitioned {
			return false
		}
	}
	return true
}

// ask has a holder call Holds. The call may wait for a server, so the answer may come much later.
func (r *Run) ask(h hold) {
	r.asked = append(r.asked, h)
	r.check(r.world.Order(h.client, holdsOrder))
}

// falseHoldsLines describes a holder that has answered yes, or returns nil if none has.
func (r *Run) falseHoldsLines() []string {
	claimant := r.claimant.Load()
	if claimant == nil {
		return nil
	}
	return []string{
		*claimant + " was cut off, and its Holds still returned true a session timeout after another client had acquired the lock.",
		"Cause: A client learns of an expiry only when it reconnects.",
		"Fix: Return false from Holds unless the client's state is zk.StateConnected.",
		"Lesson: lockstep play silent-partition",
	}
}

// awaitRelease returns when a holder gets the order to release, or learns that its session has ended.
func (r *Run) awaitRelease(p process, l Lock) {
	s, canAnswer := l.(stepper)
	if !canAnswer {
		p.Wait(p.Order(releaseOrder), p.ZK().Lost())
		return
	}
	r.offersHolds.Store(true)
	release := p.Order(releaseOrder)
	for {
		if asked := p.Order(holdsOrder); p.Wait(release, p.ZK().Lost(), asked) != asked {
			return
		}
		if s.Holds() {
			r.claimant.Store(new(p.Name()))
		}
	}
}
