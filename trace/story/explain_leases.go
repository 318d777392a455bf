package story

import (
	"time"

	"lockstep/trace"
)

// explainKeyExpiry explains the expiry of a Redis key or database row that a client owns.
func (k *keyExplainer) explainKeyExpiry(e *trace.Event) {
	cause := k.cursor.At(max(0, e.Cause))
	// Use the TTL from when the key was set, because the server's clock may have jumped since.
	ttl, elapsed := k.keyBefore(e.Node, e.Key, e.Cause+1).Expires.Sub(cause.At), e.At.Sub(cause.At)
	// That TTL is in true time. If the server's clock drifts, it differs from the one that the client requested.
	live, requested := ttl.Round(100*time.Millisecond), k.requestedTTL(&cause)
	drifts := requested > 0 && (requested-ttl).Abs() > max(requested/200, minDrift)
	if requested > 0 {
		live = requested
	}
	args := []string{"owner", k.name(e.Peer), "key", e.Key, "live", k.teller.Seconds(live)}
	key, weight := "redis.expires", 9
	switch {
	case cause.Kind == trace.Fault: // the key was restored on restart, so the time it was set is unknown
		key = "redis.expires.disk"
	case cause.Msg.Class == trace.Peer: // the server got only the remainder of the TTL
		key = "redis.expires.copy"
	case elapsed < ttl:
		key = "redis.expires.early"
		args = append(args, "lived", k.seconds(elapsed))
	case drifts:
		key = "redis.expires.fast"
		if ttl > requested {
			key = "redis.expires.slow"
		}
		args = append(args, "lived", k.seconds(ttl.Round(10*time.Millisecond)))
	case cause.Kind == trace.Recv && cause.Peer != e.Peer:
		key = "redis.expires.shared"
	}
	if len(k.violations) > 0 {
		weight = causeWeight
	}
	k.addToGroup(e.Node, key, args...).weight = weight
	if key == "redis.expires" && !k.service.Statements && k.state.Procs[e.Peer].IsHolder() && k.phaseAt(e.Peer, e.N) == trace.Holding {
		k.add(weight, "redis.expires.unchecked", args...)
	}
	switch p := k.state.Procs[e.Peer]; {
	case k.view.HasLock(e.Peer): // the client still holds the lock, for example on other masters
	case p.Life == trace.Crashed && len(k.masters) == 1:
		k.add(6, "redis.expires.dead", args...)
	case p.IsHolder() && len(k.violations) == 0:
		k.add(8, "redis.expires.believes", args...)
	}
}

// minDrift is the smallest error in a TTL that is attributed to the server's clock. The expiry times of real servers are
// measured, and so are slightly imprecise.
const minDrift = 50 * time.Millisecond

// requestedTTL returns the TTL that a request asks for, or 0 if it is unknown.
func (k *keyExplainer) requestedTTL(request *trace.Event) time.Duration {
	m := &request.Msg
	if request.Kind != trace.Recv || m.Class != trace.Request || !isAcquire(m.Aim) && m.Aim != trace.Renew && m.Aim != trace.SetTTL {
		return 0
	}
	millis := m.Number
	// For a script, only the reply contains the TTL.
	for n := request.N + 1; millis == 0 && m.Aim != trace.SetTTL && n < min(k.cursor.N(), request.N+maxShortStepEvents); n++ {
		if e := k.cursor.At(n); e.Kind == trace.Send && e.Msg.Class == trace.Reply && e.Cause == request.N {
			millis = e.Msg.Number
		}
	}
	return time.Duration(millis) * time.Millisecond
}

// explainKeyFault explains a fault and its effect on keys.
func (k *keyExplainer) explainKeyFault(e *trace.Event) {
	faultName := faultKeyName(e)
	if k.isServer(e.Node) {
		k.explainKeyServerFault(e, faultName)
		return
	}
	k.addFault(e, 8, k.faultKey(e, "redis.fault."+faultName))
	if faultName == "crash" || faultName == "pause" || faultName == "cut" && k.isPartitioned(e.Node) {
		k.explainRemainingLease(e.Node, faultName == "crash")
	}
}

// isPartitioned reports whether process n is partitioned from every server that has not crashed.
func (k *keyExplainer) isPartitioned(n trace.Node) bool { return k.servers.CutOff(k.state, n) }

// explainRemainingLease explains how long the lock remains held by a process that has crashed, paused or been
// partitioned.
func (k *keyExplainer) explainRemainingLease(n trace.Node, crashed bool) {
	claim := k.view.ClaimOf(n)
	if claim == nil || !claim.First || claim.Ends <= k.state.At { // a server that is down keeps its expired keys
		return
	}
	if k.state.Procs[n].Part.Share != 0 { // other clients can still share the key, and extend it
		return
	}
	key := "redis.stays"
	switch {
	case claim.Open && k.countRunning(k.masters) == 0: // the transaction may already be lost
		return
	case claim.Open:
		key += ".open"
	case claim.Ends == trace.Forever:
		key += ".ever"
	case crashed || !k.state.Procs[n].IsHolder():
		key += ".dead"
	}
	if len(k.masters) > 1 && claim.Ends != trace.Forever {
		key += ".majority"
	}
	k.add(7, key, "who", k.name(n), "key", claim.Lock, "left", Span(claim.Ends.Sub(k.state.At)))
}

// explainStaleHolders explains that the stale holders in a violation do not know that they have lost the lock.
func (k *keyExplainer) explainStaleHolders() {
	for _, v := range k.violations {
		for _, n := range v.Believers {
			switch {
			case k.view.HasLock(n):
			case k.cursor.At(v.Event).Node == n: // its acquire has only just returned, so it may never have had the lock
				k.add(causeWeight, "redis.unaware.invalid", "who", k.name(n))
			default:
				k.add(causeWeight, "redis.unaware", "who", k.name(n))
			}
		}
	}
}

// explainIdle explains a step that produced no other sentence. It describes the remaining leases of stopped or
// partitioned clients, or else a completed replication.
func (k *keyExplainer) explainIdle() {
	for n, p := range k.state.Procs {
		if client := trace.Node(n); !k.isServer(client) && (p.Life != trace.Alive || k.isPartitioned(client)) {
			k.explainRemainingLease(client, p.Life == trace.Crashed)
		}
	}
	for _, n := range k.serversWithRole(trace.Replica) {
		if len(k.sentences) == 0 && k.receivedFullCopy(n) {
			k.add(0, "redis.resynchronized", "who", k.name(n), "master", k.name(k.role(n).Of))
		}
	}
	if len(k.sentences) == 0 {
		k.add(0, "redis.nothing")
	}
}

// receivedFullCopy reports whether replica n received a full copy of its master's data in this step.
func (k *keyExplainer) receivedFullCopy(n trace.Node) bool {
	for at := k.firstEvent; at < min(k.cursor.N(), k.firstEvent+maxScannedEvents); at++ {
		if e := k.cursor.At(at); e.Kind == trace.Recv && e.Node == n && e.Msg.Op == trace.CopyAll {
			return true
		}
	}
	return false
}
