package locktest

import (
	"fmt"
	"time"

	"lockstep/trace"
)

// This file asks a holder of a [Script] that is cut off whether it still holds the lock. The rule is that of the case [Partition].

// holdsOrder has a holder call Holds, and store the result in [Run.belief].
const holdsOrder = "holds"

// A question is a call of Holds that is due.
type question struct {
	holder, successor string
	hold              trace.Time // when the holder's hold began
}

// dueQuestion returns a holder that is cut off, whose session has expired, and whose successor has held the lock for a session
// timeout. It reports false if there is none that has not been asked.
func (r *Run) dueQuestion() (q question, isDue bool) {
	if r.isStaged || !r.offersHolds.Load() {
		return question{}, false
	}
	t := r.world.Trace()
	for _, holder := range r.clients {
		if !r.holds(holder) || r.holdsInOpenSession(holder) || !r.isCutOff(holder) {
			continue
		}
		for _, successor := range r.clients {
			q := question{holder, successor, r.proc(holder).Since}
			heldFor := time.Duration(t.End() - r.proc(successor).Since)
			if r.holdsInOpenSession(successor) && heldFor >= r.world.Timing().Timeout && q != r.lastQuestion {
				return q, true
			}
		}
	}
	return question{}, false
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

// ask ends the run if the holder of a question answers yes. One that waits for a server does not claim the lock.
func (r *Run) ask(q question) {
	r.lastQuestion = q
	r.belief.Store(nil)
	r.check(r.world.Order(q.holder, holdsOrder))
	_, err := r.world.runUntil(func() bool { return r.belief.Load() != nil }, r.world.Timing().Timeout)
	r.check(err)
	if holds := r.belief.Load(); holds != nil && *holds {
		r.falseBelief = []string{
			fmt.Sprintf("%s is cut off, and its Holds still returns true a session timeout after %s has acquired the lock.", q.holder, q.successor),
			"Cause: A client learns of an expiry only when it reconnects.",
			"Fix: Return false from Holds unless the client's state is zk.StateConnected.",
			"Lesson: lockstep play silent-partition",
		}
		panic(endOfRun{})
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
		r.belief.Store(new(s.Holds()))
	}
}
