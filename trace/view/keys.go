package view

import (
	"cmp"
	"maps"
	"slices"

	"lockstep/internal/service/traits"
	"lockstep/trace"
)

// HaveKeys reports whether a run's servers have keys or rows in place of znodes, and leases in place of sessions.
func HaveKeys(t *trace.Trace) bool { return !traits.Of(t).Tree }

// Masters are the servers that give a lock: the master that the sentinels watch, several that know nothing
// of each other, or a database.
func Masters(s *trace.State) []trace.Node {
	watched := map[trace.Node]int{}
	var masters []trace.Node
	for n, d := range s.Duties {
		switch d.Kind {
		case trace.Sentinel:
			watched[d.Of]++
		case trace.Master, trace.Database:
			masters = append(masters, n)
		}
	}
	slices.Sort(masters)
	if len(watched) > 0 {
		masters = slices.SortedFunc(maps.Keys(watched), func(a, b trace.Node) int {
			return cmp.Or(cmp.Compare(watched[b], watched[a]), cmp.Compare(b, a))
		})[:1]
	}
	return masters
}

// keyClaims are the keys that have a process's token. One that most masters have is the lock.
func (v *View) keyClaims() []Claim {
	type owned struct {
		name  string
		owner trace.Node
	}
	masters := Masters(v.s)
	ends, open := map[owned][]trace.Time{}, map[owned]bool{}
	rank := map[owned]int{} // in a list or sorted set
	for at, key := range v.s.Keys {
		if !slices.Contains(masters, at.Server) {
			continue
		}
		for i, n := range v.t.Owners(key) {
			o := owned{at.Name, n}
			if key.Kind.HasMembers() {
				rank[o] = max(rank[o], i)
			}
			ends[o] = append(ends[o], key.Expires)
			open[o] = key.Kind.Transient()
		}
	}
	var claims []Claim
	for o, ends := range ends {
		claims = append(claims, Claim{Lock: o.name, Name: o.name, Owner: o.owner, Ends: lastsUntil(ends, len(masters)), Leased: true,
			Has: len(ends), Of: len(masters), order: int64(len(masters)-len(ends))<<32 + int64(rank[o]), Open: open[o]})
	}
	return claims
}

// lastsUntil is when so many of a process's keys will have expired that the rest are no majority of the masters; or all
// of them, if they are none now. Forever if that will not come by itself.
func lastsUntil(ends []trace.Time, masters int) trace.Time {
	slices.Sort(ends)
	if spare := len(ends) - masters/2 - 1; spare >= 0 {
		return ends[spare]
	}
	return ends[len(ends)-1]
}

// Blockers returns the other clients' claims on the row or database lock for which a client's statement waits.
func (v *View) Blockers(n trace.Node, name string) (claims []Claim) {
	for _, c := range v.Claims() {
		if c.Open && c.Owner != n && (c.Name == name || c.Name == trace.RowLock(name)) {
			claims = append(claims, c)
		}
	}
	return claims
}
