package check

import (
	"slices"

	"lockstep/internal/check/client"
	"lockstep/internal/check/store"
	"lockstep/scenarios"
)

// goal holds the rules that a trial of an exercise adds to the usual properties. The zero value adds none.
type goal struct {
	together    uint16  // bit set of the clients that must be able to hold the lock at once
	permits     uint8   // if not 0, those clients need to release the lock only while that many of them hold it
	unrelated   nameSet // znodes that no request may change
	znode       string  // znode that a client must create in order to acquire the lock, or ""
	mustAcquire bool    // a fault does not excuse an acquire that ends the job with an error
	touches     uint8   // number of times that an operator may write to the holder's znode
}

// operatorWrite is the property whose trials let an operator write to the holder's znode. A write explains no error.
const operatorWrite scenarios.GoalProperty = "operator-write"

func goalOf(t scenarios.Trial) goal {
	g := goal{znode: t.Znode, mustAcquire: t.Property == scenarios.Recovery}
	if t.Property == operatorWrite {
		g.touches = 2 // a waiter may tolerate only the first
	}
	for i, name := range t.Plan.Processes {
		if slices.Contains(t.Together, name) {
			g.together |= 1 << i
		}
	}
	for _, z := range t.Plan.World.Tree {
		if t.Property == scenarios.UnrelatedZnodes {
			g.unrelated = g.unrelated.with(z.Path)
		}
	}
	return g
}

// mustShare reports whether client i is one of those that must be able to hold the lock at once.
func (g *goal) mustShare(i int) bool { return g.together&(1<<i) != 0 }

// checkUnrelated reports a violation if client i has changed or deleted an unrelated znode.
func (pc *propertyChecker) checkUnrelated(i int, changes []store.Change) {
	for _, change := range changes {
		if pc.goal.unrelated.has(change.Name) {
			invariant := "unchanged(" + change.Name + ")"
			pc.report(violation{kind: InvariantViolated, client: i, invariant: invariant, znode: change.Name, symptom: changedUnrelated})
		}
	}
}

// checkAcquire reports a violation if the event ends an acquire in a way that the goal does not allow.
func (pc *propertyChecker) checkAcquire(i int, e *client.Event) {
	acquiredNormally := e.Kind == client.Acquired && !pc.sawFault
	if z := pc.goal.znode; z != "" && acquiredNormally && !pc.history[i].writtenRecords.has(z) {
		pc.report(violation{kind: InvariantViolated, client: i, invariant: "holder.created(" + z + ")", znode: z, symptom: lacksZnode})
	}
	acquireFailed := e.Kind == client.Failed && e.Failure.Function == "acquire"
	if pc.goal.mustAcquire && acquireFailed && !pc.outlivedLease {
		pc.report(violation{kind: UnexpectedError, client: i, failure: e.Failure})
	}
}

// isHoldersZnode reports whether r is an ephemeral znode of a holder. The oldest ephemeral znode also counts, because in
// a queue its owner has the lock before its acquire returns.
func (w *world) isHoldersZnode(r *store.Record) bool {
	if r.Kind != store.Ephemeral {
		return false
	}
	ownerHolds := len(w.holds[r.Session%len(w.clients)]) > 0
	isOlder := func(other store.Record) bool { return other.Kind == store.Ephemeral && other.Czxid < r.Czxid }
	return ownerHolds || !slices.ContainsFunc(w.server.Records, isOlder)
}

// mustRelease reports whether client i holds the lock and must eventually release it. A client in goal.together may
// keep the lock for as long as only other such clients want it, so a lock that makes them take turns fails to progress.
func (w *world) mustRelease(i int) bool {
	if len(w.clients[i].Holds) == 0 {
		return false
	}
	if !w.goal.mustShare(i) {
		return true
	}
	if w.goal.permits > 0 {
		return w.countHolders() >= int(w.goal.permits)
	}
	for k := range w.clients {
		wantsLock := w.clients[k].Busy || len(w.clients[k].Holds) > 0
		if wantsLock && !w.goal.mustShare(k) {
			return true
		}
	}
	return false
}

func (w *world) countHolders() (n int) {
	for i := range w.clients {
		if len(w.clients[i].Holds) > 0 {
			n++
		}
	}
	return n
}
