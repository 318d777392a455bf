package check

import "lockstep/scenarios"

// When a ZooKeeper session expires, its ephemeral znodes are deleted, and none of its requests is executed any more. The other
// clients cannot tell that from a crash, even if the expired client still thinks that it holds the lock. Every lock must survive
// a crash, so an expiry explains only the errors of its own client. There are two exceptions:
//
//   - The lock has leases. An expiry then also stands for a stall, after which the client's requests still succeed.
//   - A client other than a waiter continues in a new session. No lock can keep a stale holder from disturbing its successor. A
//     late release is a bug, but the successor's error would end the search before it shows two valid holders.

// isExpiryLocal reports whether a check has expiries, and each explains only the errors of its own client.
func isExpiryLocal(p *scenarios.Plan, o *Options) bool {
	if o.Budget[Expiry] == 0 || !serviceOf(p).Sessions || isExercise(p) {
		return false
	}
	mayHaveLeases := p.Recipe.MayUseTTL() || p.Recipe.MayReadTimestamps()
	return !mayHaveLeases
}

// isLocal reports whether a fault of one client explains no error of another.
func (r *rules) isLocal(f Fault) bool {
	switch f {
	case Crash, LostRequest, LostReply, LostConnection:
		return true
	case Expiry:
		return r.localExpiry
	}
	return false
}
