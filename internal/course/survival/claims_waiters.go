package survival

import (
	"lockstep/internal/analysis/fact"
	"lockstep/internal/analysis/traceindex"
	"lockstep/internal/zookeeper/lockname"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// timeout finds a client that gets the lock after another one has given up, and tells what became of the latter's znode.
func (r *run) timeout() (claim, bool) {
	timeout, quitter, _ := r.findTimeout()
	attempt := r.attemptAt(quitter, timeout)
	acquired, ok := r.find(timeout.N+1, fact.IsAcquisition, notAt(quitter))
	if !ok || attempt == nil || attempt.Acquired || attempt.End == traceindex.Never {
		return claim{}, false
	}
	c := claim{event: acquired.N, who: r.name(quitter), other: r.name(acquired.Node)}
	if c.znode, ok = r.obstacle(quitter, acquired.Node, timeout); !ok {
		// In a lock with one znode, a waiter has none.
		c.key = "timeout.unqueued"
		c.znode, ok = r.ownZnode(acquired.Node, acquired)
		return c, ok && !lockname.IsSequential(c.znode) && len(attempt.Own) == 0
	}
	deletion, isDeleted := r.find(timeout.N+1, before(acquired), deletes(c.znode))
	if !isDeleted {
		c.key = "timeout.ignored"
		return c, attempt.End < acquired.N
	}
	isLeftBehind := deletion.N > attempt.End
	switch deleter := r.deleter(deletion); {
	case deleter == quitter && !isLeftBehind:
		c.key = "timeout.deleted"
	case deleter != trace.NoNode && isLeftBehind:
		c.key = "timeout.left"
		c.deleter = r.name(deleter)
	}
	return c, c.key != ""
}

func (r *run) isClientCrash(e *trace.Event) bool {
	return isFault(fault.Crash)(e) && r.Trace.Nodes[e.Node].Role == trace.Process
}

// crash finds a client that takes over from a crashed holder, or that keeps its place when a waiter crashes.
func (r *run) crash() (claim, bool) {
	crash, _ := r.find(0, r.isClientCrash)
	expiry, ok := r.find(crash.N, from(crash.Node), func(e *trace.Event) bool { return e.Kind == trace.Expired && e.Key == "" })
	if !ok {
		return claim{}, false
	}
	if !r.after(r.event(crash.N - 1)).Procs[crash.Node].IsHolder() {
		return r.keepsWaiting("waiter-crash", crash, expiry)
	}
	acquired, ok := r.find(crash.N, fact.IsAcquisition)
	if !ok {
		return claim{}, false
	}
	znode, ok := r.obstacle(crash.Node, acquired.Node, crash)
	if !ok {
		return claim{}, false
	}
	deletion, ok := r.find(crash.N, before(acquired), deletes(znode))
	c := claim{key: "holder-crash", event: acquired.N, who: r.name(crash.Node), other: r.name(acquired.Node), znode: znode}
	return c, ok && r.origin(deletion).N == expiry.N
}

// operatorWrite finds a client that keeps its place when a client without a recipe writes to the holder's znode.
func (r *run) operatorWrite() (claim, bool) {
	request, _ := r.findOperatorWrite()
	znode, ok := r.holdersZnode(request)
	if !ok {
		return claim{}, false
	}
	if write, ok := r.findWriteRequest(request.N, request.Node, znode); !ok || write.N != request.N {
		return claim{}, false
	}
	return r.keepsWaiting("operator-write", request, request)
}

// keepsWaiting finds the client that is waiting when a fault occurs, and that gets the lock next, but only once the
// holder has begun to release it. effect is the event by which the fault may wake that client.
func (r *run) keepsWaiting(key string, faultEvent, effect trace.Event) (claim, bool) {
	holders := r.after(faultEvent).Holders()
	acquired, ok := r.find(faultEvent.N, fact.IsAcquisition)
	if len(holders) != 1 || !ok {
		return claim{}, false
	}
	release := r.attemptAt(holders[0], faultEvent).ReleaseStart
	waitsThroughout := r.attemptAt(acquired.Node, acquired).Start < faultEvent.N
	if !waitsThroughout || !isBetween(release, effect.N, acquired.N) {
		return claim{}, false
	}
	c := claim{key: key, event: release - 1, who: r.name(faultEvent.Node), other: r.name(acquired.Node), holder: r.name(holders[0])}
	isEffect := func(e *trace.Event) bool { return r.origin(*e).N == effect.N }
	if _, ok := r.find(effect.N, before(r.event(release)), wakes(acquired.Node), isEffect); ok {
		c.key += ".woken"
	}
	return c, true
}
