// Package view derives the state of the locks and servers at one moment of a trace: which clients
// hold a lock, which are queued, and what each is waiting for.
//
// Code that describes or analyses a run, such as narration, panes and fault predictions, shares this package so that
// the results agree. It works with any recipe, based on these definitions:
//
//   - A [Claim] is a client's server-side state for a lock: a znode, a row, a database lock, or keys
//     on the masters. Znodes are ordered by creation. Keys are ordered by how many masters have them,
//     and then by position in a list or sorted set.
//   - A client believes that it holds a lock from the time acquire returns until it starts to
//     release, stops, or learns that its session has expired. It is stale if the server's state does
//     not support that belief.
//   - A lock has a number of permits. A mutex has one, and a semaphore has
//     several. A reader takes one of many permits, and a writer takes them all. Mutual exclusion is
//     violated when clients believe that they hold more permits than exist.
//   - A client that watches a claim waits for its owner. A client that polls, or watches the list of
//     children, waits for every claim that blocks it. A cycle of such waits is a deadlock.
//
// Recorded clients do not report what they believe. They are described by their claims and watches.
//
// [At] returns the locks, [ServersAt] the servers and [AccountAt] the protected account. [CountdownsAt] returns the time that each
// session has left. It rests on [LifetimesOf], which follows each session and lease through the whole run.
package view

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"lockstep/internal/analysis/hindsight"
	"lockstep/internal/analysis/traceindex"
	"lockstep/internal/zookeeper/lockname"
	"lockstep/trace"
	"lockstep/zk"
)

// A Claim is a process's server-side state for a lock: a znode, a key, a row, or a database lock on a row, a table or
// an advisory key.
type Claim struct {
	Lock  string     // the parent znode, or the same as Name for a single-znode lock or outside ZooKeeper
	Name  string     // the znode's path, or the name of the key, row or database lock
	Owner trace.Node // the process that the claim belongs to
	// First reports whether no other claim blocks this one and a majority of the servers store it, so that its owner
	// holds the lock according to the servers.
	First bool
	// Former reports whether the claim belongs to a previous session of its owner.
	Former bool
	// Ends is the time at which the claim expires if its owner stays silent, or Forever if it does not expire.
	Ends trace.Time
	// Open reports whether the claim lasts only as long as its owner's connection.
	Open bool
	// Leased reports whether the claim expires at Ends unless its owner explicitly renews it.
	Leased bool
	// Has is the number of servers that store the claim, out of the Of servers that grant the lock.
	Has, Of int

	order  int64 // position in the queue; lower values come first
	member bool  // an element of a list, set or sorted set
}

// A View describes the locks at one moment of a trace. It is valid until the cursor moves.
type View struct {
	cursor    *trace.Cursor
	trace     *trace.Trace
	state     *trace.State
	servers   *Servers
	claims    []Claim
	mainClaim map[trace.Node]int // index in claims of each process's main claim; nil until Claims is called

	lockFilter string // the lock that the view is restricted to, or "" for all locks

	watchers     map[watch][]trace.Node // computed lazily by Watchers
	knownMarkers *traceindex.Markers    // computed lazily by markers
}

// At returns a view of the cursor's position. On real servers, it has all effects of a write as soon as the trace has the first.
// Expensive results are computed on demand.
func At(c *trace.Cursor) *View { return &View{cursor: c, trace: c.Trace(), state: hindsight.State(c)} }

// Servers returns the state of the servers.
func (v *View) Servers() *Servers {
	if v.servers == nil {
		v.servers = ServersAt(v.cursor)
	}
	return v.servers
}

// Claims returns the claims of all processes, sorted by lock and then in queue order.
func (v *View) Claims() []Claim {
	if v.mainClaim != nil {
		return v.claims
	}
	v.claims = slices.DeleteFunc(append(v.znodeClaims(), v.keyClaims()...), func(c Claim) bool { return v.lockFilter != "" && !v.isFor(&c, v.lockFilter) })
	slices.SortFunc(v.claims, func(a, b Claim) int {
		return cmp.Or(strings.Compare(a.Lock, b.Lock), cmp.Compare(a.order, b.order), strings.Compare(a.Name, b.Name),
			cmp.Compare(a.Owner, b.Owner))
	})
	v.mainClaim = map[trace.Node]int{}
	taken, nth := 0, map[trace.Node]int{}
	for i := range v.claims {
		c := &v.claims[i]
		leads := i == 0 || c.Lock != v.claims[i-1].Lock
		if leads {
			taken = 0
			clear(nth)
		}
		// taken also counts the permits of blocked claims, so that a blocked claim blocks every claim after it.
		permits := max(v.trace.Permits[v.trace.LockOf(c.Lock)], 1)
		taken += v.holdFor(c, nth[c.Owner]).Permits(permits)
		nth[c.Owner]++
		// A directory inside a lock, such as a part of a multi-lock, may admit fewer clients than the lock has permits.
		isInside := c.Lock != c.Name && v.trace.Permits[c.Lock] == 0
		isAdmitted := leads || !isInside || v.state.Procs[c.Owner].Holds != ""
		c.First = isAdmitted && taken <= permits && 2*c.Has > c.Of
		if other, has := v.mainClaim[c.Owner]; !has || v.supersedes(c, &v.claims[other]) {
			v.mainClaim[c.Owner] = i
		}
	}
	return v.claims
}

// holdFor returns the share of the lock that claim c stands for, whether held or requested. A process can have several
// claims on one lock, and nth is the index of c among them.
func (v *View) holdFor(c *Claim, nth int) trace.Hold {
	p := &v.state.Procs[c.Owner]
	hold := p.LatestHold
	if p.Phase == trace.NotStarted && v.trace.Permits[c.Lock] == trace.Unlimited {
		// For a recorded client, Proc.LatestHold describes only the latest claim, so take the mode from the znode's name.
		hold = trace.Hold{Lock: c.Lock}
		if _, shared := lockname.Classify(path.Base(c.Name)); shared {
			hold.Share = 1
		}
	}
	if p.Holds == "" {
		return hold
	}
	for h := range p.Holds.All() {
		if v.isFor(c, h.Lock) {
			hold = h
			if nth == 0 {
				return hold
			}
			nth--
		}
	}
	if p.Phase == trace.Acquiring && v.isFor(c, p.LatestHold.Lock) {
		hold = p.LatestHold
	}
	return hold
}

// isFor reports whether c belongs to the given lock. A claim whose lock is unknown matches every lock.
func (v *View) isFor(c *Claim, lock string) bool {
	claimLock := v.trace.LockOf(c.Lock)
	return claimLock == lock || claimLock == ""
}

// supersedes reports whether c should replace an earlier claim as its owner's main claim. A claim of the current
// session is preferred to one of a previous session. If that does not decide, c is preferred if its owner is acquiring
// c's lock.
func (v *View) supersedes(c, earlier *Claim) bool {
	if c.Former != earlier.Former {
		return earlier.Former
	}
	p := &v.state.Procs[c.Owner]
	return p.Phase == trace.Acquiring && v.isFor(c, p.LatestHold.Lock)
}

// ClaimOf returns the main claim of process n, or nil if it has none. It prefers claims of the process's current
// session. Among those, it picks the last claim on the lock that n is acquiring or, if there is none, the first claim.
// The caller must not modify the result.
func (v *View) ClaimOf(n trace.Node) *Claim {
	claims := v.Claims()
	if i, has := v.mainClaim[n]; has {
		return &claims[i]
	}
	return nil
}

// HasLock reports whether process n holds a lock according to the servers. The process may not know it yet.
func (v *View) HasLock(n trace.Node) bool {
	c := v.ClaimOf(n)
	return c != nil && c.First && !c.Former
}

// Owner returns the process that holds a lock according to the servers, or NoNode if there is none. If several do, it
// returns the first in queue order.
func (v *View) Owner() trace.Node {
	for _, c := range v.Claims() {
		if c.First && !c.Former {
			return c.Owner
		}
	}
	return trace.NoNode
}

// Queue returns the processes that have claims in queue order, followed by the other contenders in arrival order.
// Claims of previous sessions are ignored.
func (v *View) Queue() []trace.Node {
	var queue []trace.Node
	for i, c := range v.Claims() {
		if v.mainClaim[c.Owner] == i && !c.Former {
			queue = append(queue, c.Owner)
		}
	}
	queued := len(queue)
	for n, p := range v.state.Procs {
		if c := v.ClaimOf(trace.Node(n)); p.Phase == trace.Acquiring && (c == nil || c.Former) {
			queue = append(queue, trace.Node(n))
		}
	}
	slices.SortStableFunc(queue[queued:], func(a, b trace.Node) int { return cmp.Compare(v.state.Procs[a].Since, v.state.Procs[b].Since) })
	return queue
}

// Stale reports whether process n believes that it holds a lock that the servers do not grant it. It reports
// false if it cannot tell.
func (v *View) Stale(n trace.Node) bool {
	p := &v.state.Procs[n]
	if !p.IsHolder() || v.trace.Anonymous() {
		return false
	}
	for h := range p.Holds.All() {
		granted := slices.ContainsFunc(v.Claims(), func(c Claim) bool { return c.Owner == n && c.First && !c.Former && v.isFor(&c, h.Lock) })
		if granted {
			continue
		}
		if !v.keepsStateInData(h.Lock) || v.expiredOutOfQueue(p, h.Lock) || v.lostQueueEntry(n, h.Lock) {
			return true
		}
	}
	return false
}

// WaitKind identifies how a process waits for a lock.
type WaitKind uint8

const (
	NotWaiting      WaitKind = iota
	Watches                  // watches one claim, and wakes when it is deleted
	WatchesChildren          // watches the lock's children, and wakes on any change
	WatchesData              // watches a znode that is not a claim, and wakes on any change
	Listens                  // waits for a Redis pub/sub message or for a database lock
	Polls                    // retries periodically
	WatchFired               // the watched znode was deleted, and the watch event is in flight
	AwaitsCreation           // watches a missing znode, and wakes only if it is created
	Pops                     // blocks until a list has an element
)

// Wait describes what a process is waiting for.
type Wait struct {
	Way   WaitKind
	On    string // the awaited znode, channel, list, row or database lock
	Claim Claim  // the watched claim, if Way is Watches
}

// Wait returns what process n is waiting for. For a recorded client, which does not report its waits, the result is
// inferred from its watches.
func (v *View) Wait(n trace.Node) Wait {
	p := &v.state.Procs[n]
	switch {
	case p.Waits() && p.WaitOn == "":
		return Wait{Way: Polls}
	case p.Waits():
		return v.waitOn(n, p.WaitOn)
	case p.Phase != trace.NotStarted: // the process reports its own state, and is not waiting
		return Wait{}
	}
	for i, c := range v.Claims() {
		if v.waitsForZnode(n, &c) {
			return Wait{Watches, c.Name, c}
		}
		if c.Owner == n {
			if w := v.ClaimWait(i); w.Way != NotWaiting {
				return w
			}
		}
	}
	return Wait{}
}

// ClaimWait returns what the owner of claim i in [View.Claims] is waiting for on behalf of that claim, based only on
// its watches. This can differ between the claims of one client. Claims must have been called first.
func (v *View) ClaimWait(i int) Wait {
	c := &v.claims[i]
	watches := func(path string, list bool) bool { return slices.Contains(v.Watchers(path, list), c.Owner) }
	for ahead := i - 1; !c.First && ahead >= 0 && v.claims[ahead].Lock == c.Lock; ahead-- {
		if name := v.claims[ahead].Name; watches(name, false) {
			return Wait{Watches, name, v.claims[ahead]}
		}
	}
	if !c.First && watches(c.Lock, true) {
		return Wait{Way: WatchesChildren, On: c.Lock}
	}
	for _, path := range v.watchedBy(c.Owner) {
		if zk.Parent(path) == c.Lock {
			if w := v.waitOn(c.Owner, path); w.Way == AwaitsCreation {
				return w
			}
		}
	}
	return Wait{}
}

// waitOn classifies a wait by process n on target, which is a znode, channel, list, row or database lock.
func (v *View) waitOn(n trace.Node, target string) Wait {
	if list, blocked := v.state.Procs[n].BlockedOn(); blocked {
		return Wait{Way: Pops, On: list}
	}
	if !IsZnode(target) {
		return Wait{Way: Listens, On: target}
	}
	if c, ok := v.znodeClaim(target); ok {
		return Wait{Watches, target, c}
	}
	if z := v.znode(target); z.Mode != trace.NoZnode {
		_, isLock := v.trace.Permits[target]
		if (isLock || z.Children > 0 || z.Pzxid > z.Czxid) && !slices.Contains(v.Watchers(target, false), n) {
			return Wait{Way: WatchesChildren, On: target}
		}
		return Wait{Way: WatchesData, On: target}
	}
	for _, server := range v.Servers().Nodes {
		if _, armed := v.state.Watches[trace.WatchKey{Server: server, Session: v.state.Procs[n].Session, Path: target, Kind: trace.ExistWatch}]; armed {
			return Wait{Way: AwaitsCreation, On: target}
		}
	}
	return Wait{Way: WatchFired, On: target}
}

// BlockingClaims returns the claims that block a waiting process. They are the first of the following that applies: the
// claim that it watches, the database locks that its statement needs, the claims ahead of its own in the queue, or the
// claims that hold the lock. BlockingClaims returns nil if the process is not waiting, watches a znode that does not
// exist, has been granted the database lock that it waits for, or has reached the front of a list or set.
// A key or row that the process has just set blocks it only once an attempt has failed.
func (v *View) BlockingClaims(n trace.Node) []Claim {
	switch w := v.Wait(n); w.Way {
	case NotWaiting, WatchFired, AwaitsCreation:
		return nil
	case Watches:
		return []Claim{w.Claim}
	case Listens:
		if blockers := v.Blockers(n, w.On); blockers != nil {
			return blockers
		}
		if c := v.ClaimOf(n); c != nil && c.isDatabaseLock(w.On) {
			return nil // the database has granted it, and the reply is in flight
		}
	}
	claims := v.Claims()
	index, has := v.mainClaim[n]
	if has && claims[index].member && claims[index].First {
		return nil // its turn has come, which its next attempt will show
	}
	p := &v.state.Procs[n]
	isUnwanted := func(c Claim) bool { return p.Phase == trace.Acquiring && !v.isFor(&c, p.LatestHold.Lock) }
	if !has || claims[index].Former || claims[index].Leased || isUnwanted(claims[index]) {
		isOwnSuccess := func(c Claim) bool { return c.Owner == n && c.Leased && !v.obstructsOwner(c) }
		return slices.DeleteFunc(slices.Clone(claims), func(c Claim) bool { return !c.First || isUnwanted(c) || isOwnSuccess(c) })
	}
	first := index
	for first > 0 && claims[first-1].Lock == claims[index].Lock {
		first--
	}
	return claims[first:index:index]
}

// Deadlock returns a wait cycle that includes process n, or nil if there is none. Each process in the cycle waits for
// the next, and the last waits for the first. Claims that expire even while their owner is alive cannot cause a
// deadlock, and are ignored.
func (v *View) Deadlock(n trace.Node) []trace.Node {
	parent := map[trace.Node]trace.Node{}
	for next := []trace.Node{n}; len(next) > 0; next = next[1:] {
		for _, c := range v.waitsFor(next[0]) {
			if (c.Former || c.Leased) && c.Ends != trace.Forever {
				continue
			}
			if c.Leased && c.Owner == next[0] && v.state.Procs[c.Owner].LatestHold.Share != 0 {
				continue // a client's own entry in a shared key need not be what blocks it
			}
			if c.Owner == n {
				cycle := []trace.Node{next[0]}
				for cycle[0] != n {
					cycle = append([]trace.Node{parent[cycle[0]]}, cycle...)
				}
				return cycle
			}
			if _, seen := parent[c.Owner]; !seen {
				parent[c.Owner] = next[0]
				next = append(next, c.Owner)
			}
		}
	}
	return nil
}

// waitsFor returns the claims that must end before process n can proceed. A recorded client may have several threads,
// so its place in a queue does not prove that it blocks others. For such a client, only the claims that hold the lock
// count.
func (v *View) waitsFor(n trace.Node) []Claim {
	if v.state.Procs[n].Phase != trace.NotStarted {
		return v.BlockingClaims(n)
	}
	var holders []Claim
	for i, c := range v.Claims() {
		if c.Owner != n {
			continue
		}
		if w := v.ClaimWait(i); w.Way == Watches || w.Way == WatchesChildren {
			for _, other := range v.claims {
				if other.First && other.Lock == c.Lock {
					holders = append(holders, other)
				}
			}
		}
	}
	return holders
}
