package fact

import (
	"lockstep/trace"
)

// Successions returns a fact for each server that became ZooKeeper's leader or Redis's master after the first fault, in order. Their
// kinds are [BecameLeader] and [Promoted].
func Successions(t *trace.Trace) (all []Fact) {
	start, ok := FirstFault(t)
	if !ok || !t.Kept() {
		return nil
	}
	master := trace.NoNode // several sentinels can announce one promotion
	c := t.Cursor()
	for n := start; n < t.Len(); n++ {
		e := c.At(n)
		if leader := NewLeader(t, &e); leader != trace.NoNode {
			all = append(all, at(&e, BecameLeader, leader, Fact{}))
		}
		if isPromotion(&e) && e.Work.About != master {
			master = e.Work.About
			all = append(all, at(&e, Promoted, master, Fact{}))
		}
	}
	return all
}

// isPromotion reports whether a sentinel announces a new master in e.
func isPromotion(e *trace.Event) bool { return e.Kind == trace.Work && e.Work.Kind == trace.Replaces }
