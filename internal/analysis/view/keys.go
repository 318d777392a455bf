package view

import (
	"cmp"
	"maps"
	"slices"

	"lockstep/internal/record/label"
	"lockstep/trace"
)

// Masters returns the servers that grant locks: the master that most sentinels monitor or, without sentinels, every
// independent master or database. A crashed master gives way earlier, as soon as one sentinel names its successor.
func Masters(s *trace.State) []trace.Node {
	watched := map[trace.Node]int{}
	var masters []trace.Node
	for n, d := range s.ServerRoles {
		switch d.Kind {
		case trace.Sentinel:
			watched[d.Of]++
		case trace.Master, trace.Database:
			masters = append(masters, n)
		}
	}
	slices.Sort(masters)
	if len(watched) == 0 {
		return masters
	}
	masters = slices.SortedFunc(maps.Keys(watched), func(a, b trace.Node) int {
		return cmp.Or(cmp.Compare(watched[b], watched[a]), cmp.Compare(b, a))
	})
	for _, n := range masters[1:] {
		if hasTakenOver(s, n, masters[0]) {
			return []trace.Node{n}
		}
	}
	return masters[:1]
}

// hasTakenOver reports whether a server that a minority of the sentinels monitor has replaced a crashed master. Sentinels learn of
// a failover at different times, and a client needs only one of them. A server that the majority cannot reach is no successor, but
// a former master behind a partition.
func hasTakenOver(s *trace.State, successor, old trace.Node) bool {
	if hasOnlyRoles := len(s.Procs) == 0; hasOnlyRoles {
		return false
	}
	if s.Procs[old].Health != trace.Crashed || s.Procs[successor].Health != trace.Alive {
		return false
	}
	for sentinel, d := range s.ServerRoles {
		if d.Kind == trace.Sentinel && d.Of == old && !s.Links[trace.NewLinkKey(sentinel, successor)].Partitioned {
			return true
		}
	}
	return false
}

// keyClaims returns the claims that are stored as keys on the masters, one for each pair of a key and a process that
// owns it. Rows and database locks count as keys. A claim grants the lock only if a majority of the masters have it.
func (v *View) keyClaims() []Claim {
	type owned struct {
		name  string
		owner trace.Node
	}
	masters := Masters(v.state)
	expiries, open := map[owned][]trace.Time{}, map[owned]bool{}
	rank := map[owned]int{} // position in a list or sorted set
	for at, key := range v.state.Keys {
		if !slices.Contains(masters, at.Server) {
			continue
		}
		for i, n := range v.trace.Owners(key) {
			o := owned{at.Name, n}
			if key.Kind.HasMembers() {
				rank[o] = max(rank[o], i)
			}
			expiries[o] = append(expiries[o], key.Expires)
			open[o] = key.Kind.Transient()
		}
	}
	var claims []Claim
	for o, expiries := range expiries {
		_, member := rank[o]
		claims = append(claims, Claim{Lock: o.name, Name: o.name, Owner: o.owner, Ends: majorityExpiry(expiries, len(masters)), Leased: true,
			Has: len(expiries), Of: len(masters), order: int64(len(masters)-len(expiries))<<32 + int64(rank[o]), Open: open[o], member: member})
	}
	return claims
}

// majorityExpiry returns the time at which a process's keys stop covering a majority of the masters. If they are
// already a minority, it returns the time at which the last key expires. The result is Forever if that never happens.
func majorityExpiry(expiries []trace.Time, masters int) trace.Time {
	slices.Sort(expiries)
	if spare := len(expiries) - masters/2 - 1; spare >= 0 {
		return expiries[spare]
	}
	return expiries[len(expiries)-1]
}

// maxLookBack is the number of events in which [View.obstructsOwner] seeks its evidence.
const maxLookBack = 5000

// obstructsOwner reports whether a key or row is in the way of the client that owns it. The state alone cannot tell, because a client
// may also wait after a successful attempt. So an attempt must have failed since the key was written, or the key must be older than
// the call in which the client has tried.
func (v *View) obstructsOwner(c Claim) bool {
	if !v.trace.Kept() {
		return v.state.Procs[c.Owner].Holds != ""
	}
	hasTried := false
	for i := v.cursor.N() - 1; i >= max(0, v.cursor.N()-maxLookBack); i-- {
		switch e := v.cursor.At(i); {
		case e.Kind == trace.Phase && e.Node == c.Owner:
			return hasTried
		case e.Kind == trace.Send && e.Node == c.Owner && e.Msg.Class == trace.Request:
			hasTried = true
		case v.failsAttempt(&e, c):
			return true
		case v.writes(&e, c):
			return false
		}
	}
	return false
}

// failsAttempt reports whether e is a refusal, or the loss of a reply, from a server that stores a claim to the claim's owner.
func (v *View) failsAttempt(e *trace.Event, c Claim) bool {
	if e.Msg.Class != trace.Reply || e.Msg.Path != c.Name {
		return false
	}
	client, server := e.Node, e.Peer
	if e.Kind == trace.Send {
		client, server = e.Peer, e.Node
	}
	hasFailed := e.Kind == trace.Lost || e.Msg.Err != ""
	key := v.state.Keys[trace.KeyID{Server: server, Name: c.Name}]
	return hasFailed && client == c.Owner && slices.Contains(v.trace.Owners(key), c.Owner)
}

// writes reports whether e sets the value of a claim on a master. A replica only repeats such a write.
func (v *View) writes(e *trace.Event, c Claim) bool {
	return slices.ContainsFunc(e.Changes, func(change trace.Change) bool {
		k, ok := change.(*trace.KeyChange)
		if !ok || k.Key.Name != c.Name || isRenewal(k) {
			return false
		}
		return slices.Contains(v.trace.Owners(k.New), c.Owner) && slices.Contains(Masters(v.state), k.Key.Server)
	})
}

// isRenewal reports whether a change affects only the expiry of a key.
func isRenewal(k *trace.KeyChange) bool {
	renewed := k.Old
	renewed.Expires = k.New.Expires
	return renewed == k.New
}

// Blockers returns the claims that would block a SQL statement of client n if it needed the named row or database lock.
// These are the locks that other clients hold on it.
func (v *View) Blockers(n trace.Node, name string) (claims []Claim) {
	for _, c := range v.Claims() {
		if c.Owner != n && c.isDatabaseLock(name) {
			claims = append(claims, c)
		}
	}
	return claims
}

// isDatabaseLock reports whether c is the named database lock, or a lock on the named row.
func (c *Claim) isDatabaseLock(name string) bool {
	return c.Open && (c.Name == name || c.Name == label.RowLock(name))
}
