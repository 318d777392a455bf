package fact

import (
	"cmp"
	"math"
	"slices"
	"time"

	"lockstep/trace"
)

// minDrift is the smallest error in a TTL that is attributed to the server. The expiry times of real servers are
// measured, and so are slightly imprecise.
const minDrift = 50 * time.Millisecond

// expiryCycle is how long a healthy Redis server can take to notice an expired key that no command accesses.
const expiryCycle = 100 * time.Millisecond

// expiry reports the expiry of a Redis key or database row that a client owns.
func (k *keyScanner) expiry(e *trace.Event) {
	owner := e.Peer
	set := k.cause(e)
	// Use the TTL from when the key was set, because the server's clock may have jumped since.
	ttl := k.keyBefore(e.Node, e.Key, e.Cause+1).Expires.Sub(set.At)
	elapsed := e.At.Sub(set.At)
	// That TTL is in true time. If the server's clock drifts, it differs from the one that the client requested.
	requested := k.requestedTTL(set)
	drifts := requested > 0 && (requested-ttl).Abs() > max(requested/200, minDrift)
	disturbsServer := func(f trace.Event) bool { return f.Node == e.Node && !f.Fault.OnLink() }
	disturbed := slices.ContainsFunc(faultsIn(k.cursor, set.N, e.N), disturbsServer)
	isCopy := set.Kind == trace.Fault || set.Msg.Class == trace.Peer || set.Node != e.Node
	kind := KeyExpires
	f := Fact{Other: owner, Path: e.Key, Timeout: cmp.Or(requested, ttl.Round(100*time.Millisecond))}
	switch {
	case isCopy: // restored or replicated, with the remainder of its TTL
		kind = CopiedKeyExpires
		f.Timeout = 0
	case elapsed < ttl:
		kind = KeyExpiresEarly
		f.Span = elapsed
	case disturbed && elapsed > ttl+expiryCycle:
		kind = KeyExpiresLate
		f.Span = elapsed
	case drifts && ttl > requested:
		kind = ExpiresOnSlowClock
		f.Span = ttl.Round(10 * time.Millisecond)
	case drifts:
		kind = ExpiresOnFastClock
		f.Span = ttl.Round(10 * time.Millisecond)
	case set.Kind == trace.Recv && set.Peer != owner: // another client has set the TTL
		kind = CopiedKeyExpires
	}
	k.add(e, kind, e.Node, f)

	// The client may still hold the lock on other masters, and a violation says by itself that it is unaware.
	if !k.end.HasLock(owner) && k.state.Procs[owner].IsHolder() && !k.trace.ExceedsPermits(k.state.Procs) {
		k.add(e, LeaseEndUnnoticed, trace.NoNode, Fact{Other: owner})
	}
}

// tokenlessExpiry reports the expiry of a key that has no owner, and who set it.
func (k *keyScanner) tokenlessExpiry(e *trace.Event) {
	if !IsTokenlessExpiry(k.trace, e) {
		return
	}
	f := Fact{Path: e.Work.Path}
	if setter := KeySetter(k.cursor, e); setter != trace.NoNode {
		f.Then = []Fact{{Kind: KeyWasSetBy, Other: setter, Path: f.Path}}
	}
	k.add(e, UnownedKeyExpires, e.Node, f)
}

// requestedTTL returns the TTL that a request asks for, or 0 if it is unknown.
func (k *keyScanner) requestedTTL(request *trace.Event) time.Duration {
	return requestedTTL(k.cursor, request, k.cursor.N())
}

// requestedTTL is like the method, and looks for the reply before the event numbered end.
func requestedTTL(c *trace.Cursor, request *trace.Event, end int) time.Duration {
	m := &request.Msg
	setsTTL := isAcquire(m.Purpose) || m.Purpose == trace.Renew || m.Purpose == trace.SetTTL
	if !isReceived(request, trace.Request) || !setsTTL {
		return 0
	}
	millis := m.Number
	// For a script, only the reply contains the TTL.
	for n := request.N + 1; millis == 0 && m.Purpose != trace.SetTTL && n < min(end, request.N+maxShortStep); n++ {
		if e := c.At(n); isSent(&e, trace.Reply) && e.Cause == request.N {
			millis = e.Msg.Number
		}
	}
	return time.Duration(max(0, millis)) * time.Millisecond
}

// remainingLease reports how long the lock remains held by a silent process.
func (k *keyScanner) remainingLease(e *trace.Event, n trace.Node) {
	claim := k.end.ClaimOf(n)
	p := k.state.Procs[n]
	if claim == nil || !claim.First || claim.Ends <= k.state.At { // a server that is down keeps its expired keys
		return
	}
	f := Fact{Path: claim.Lock, Span: claim.Ends.Sub(k.state.At)}
	switch {
	case p.LatestHold.Share != 0: // other clients can still share the key, and extend it
	case claim.Open && countRunning(k.state, k.masters) == 0: // the transaction may already be lost
	case claim.Open:
		k.add(e, LockFollowsSocket, n, f)
	case claim.Ends == trace.Forever:
		k.add(e, KeyNeverExpires, n, f)
	default:
		k.add(e, LeaseRemains, n, f)
	}
}

// Drift returns the percentage by which a server's clock runs fast. It reports false unless e starts a lease of a known length.
// A simulated clock drifts by a whole percentage, so any other difference is an error of measurement and counts as none.
func Drift(c *trace.Cursor, e *trace.Event) (percent int, ok bool) {
	for key := range trace.ChangesOf[*trace.KeyChange](e.Changes) {
		if key.Key.Name != e.Msg.Path || !startsLease(key, e.At) {
			continue
		}
		requested, actual := requestedTTL(c, e, c.Trace().Len()), key.New.Expires.Sub(e.At)
		if requested == 0 {
			continue
		}
		rate := math.Round(100 * float64(requested) / float64(actual))
		onServer := time.Duration(float64(actual) * rate / 100)
		isWhole := (onServer - requested).Abs() <= time.Millisecond // the resolution of a server's clock
		if !isWhole || (requested-actual).Abs() <= minDrift {
			return 0, true
		}
		return int(rate) - 100, true
	}
	return 0, false
}

func startsLease(change *trace.KeyChange, now trace.Time) bool {
	end := change.New.Expires
	return end > now && end != trace.Forever && end != change.Old.Expires
}
