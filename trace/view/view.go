// Package view derives the state of the locks and servers at one moment of a trace: which clients
// hold a lock, which are queued, and what each is waiting for.
//
// Narration, panes, fault predictions and comparisons all use this package, so they agree with each
// other. It works with any recipe, based on these definitions:
//
//   - A [Claim] is a client's server-side state for a lock: a znode, a row, or keys on the masters.
//     Claims are ordered by arrival.
//   - A client believes that it holds a lock from the time acquire returns until it starts to
//     release, stops, or learns that its session has expired. It is stale if the server's state does
//     not support that belief.
//   - A lock has a number of permits, called places in the API. A mutex has one, and a semaphore has
//     several. A reader takes one of many permits, and a writer takes them all. Mutual exclusion is
//     violated when clients believe that they hold more permits than exist.
//   - A client that watches a claim waits for its owner. A client that polls, or watches the list of
//     children, waits for every claim that blocks it. A cycle of such waits is a deadlock.
//
// Recorded clients do not report what they believe. They are described by their claims and watches.
package view

import (
	"cmp"
	"slices"
	"strings"

	"lockstep/trace"
)

// Claim is what a process has on the servers for a lock: a znode, or a key.
type Claim struct {
	Lock  string     // its parent znode; the same as Name for a key or a single-znode lock
	Name  string     // its own path, or the key
	Owner trace.Node // whose it is
	// First reports whether nothing is in its way: by the state of the servers its owner has the lock.
	First bool
	// Former reports whether a former life of its owner has left it behind.
	Former bool
	// Ends is when the servers let it go if they hear nothing more of its owner. Forever: not by itself.
	Ends trace.Time
	// Leased reports whether it ends then even if its owner is heard, unless that renews it.
	Open   bool // it goes with its owner's connection
	Leased bool
	// Has is how many of the servers that must have it do, of so many.
	Has, Of int

	order int64 // the smaller came first
}

// View is one moment of a trace. It is valid until the cursor moves.
type View struct {
	c       *trace.Cursor
	t       *trace.Trace
	s       *trace.State
	servers *Servers
	claims  []Claim
	own     map[trace.Node]int // of each process the place of its claim; nil until there are claims

	only string // the lock that it is about; "" for all

	watchers map[watch][]trace.Node // nil until somebody asks for them
}

// At looks at the moment of a cursor. What it takes long to find out is found out when it is asked for.
func At(c *trace.Cursor) *View { return &View{c: c, t: c.Trace(), s: c.State()} }

// Servers are what the servers do.
func (v *View) Servers() *Servers {
	if v.servers == nil {
		v.servers = ServersAt(v.c)
	}
	return v.servers
}

// Claims are those of all processes: lock by lock, and in line.
func (v *View) Claims() []Claim {
	if v.own != nil {
		return v.claims
	}
	v.claims = slices.DeleteFunc(append(v.znodeClaims(), v.keyClaims()...), func(c Claim) bool { return v.only != "" && !v.isFor(&c, v.only) })
	slices.SortFunc(v.claims, func(a, b Claim) int {
		return cmp.Or(strings.Compare(a.Lock, b.Lock), cmp.Compare(a.order, b.order), strings.Compare(a.Name, b.Name),
			cmp.Compare(a.Owner, b.Owner))
	})
	v.own = map[trace.Node]int{}
	taken, nth := 0, map[trace.Node]int{}
	for i := range v.claims {
		c := &v.claims[i]
		if i == 0 || c.Lock != v.claims[i-1].Lock {
			taken = 0
			clear(nth)
		}
		// Who is not first keeps all behind it waiting.
		places := max(v.t.Places[v.t.LockOf(c.Lock)], 1)
		taken += v.part(c, nth[c.Owner]).Places(places)
		nth[c.Owner]++
		c.First = taken <= places && 2*c.Has > c.Of
		if other, has := v.own[c.Owner]; !has || v.before(c, &v.claims[other]) {
			v.own[c.Owner] = i
		}
	}
	return v.claims
}

// part is what the owner of a claim has, or wants, by the nth that it has for a lock.
func (v *View) part(c *Claim, nth int) trace.Hold {
	p := &v.s.Procs[c.Owner]
	part := p.Part
	if p.Holds == "" {
		return part
	}
	for h := range p.Holds.All() {
		if v.isFor(c, h.Lock) {
			if part = h; nth == 0 {
				return part
			}
			nth--
		}
	}
	if p.Phase == trace.Acquiring && v.isFor(c, p.Part.Lock) {
		part = p.Part
	}
	return part
}

// isFor reports whether a claim is for a lock, as far as that is known.
func (v *View) isFor(c *Claim, lock string) bool {
	of := v.t.LockOf(c.Lock)
	return of == lock || of == ""
}

// before reports whether a claim says more of its owner than an earlier one: it is of its present life, or for what it
// wants now.
func (v *View) before(c, earlier *Claim) bool {
	if c.Former != earlier.Former {
		return earlier.Former
	}
	p := &v.s.Procs[c.Owner]
	return p.Phase == trace.Acquiring && v.isFor(c, p.Part.Lock)
}

// Of is a process's claim: the first of its present life, if it has several, or the last for what it wants now; nil if
// it has none. It must not be changed.
func (v *View) Of(n trace.Node) *Claim {
	claims := v.Claims()
	if i, has := v.own[n]; has {
		return &claims[i]
	}
	return nil
}

// Has reports whether a process has a lock by the state of the servers. It may not know.
func (v *View) Has(n trace.Node) bool {
	c := v.Of(n)
	return c != nil && c.First && !c.Former
}

// Owner is who has a lock by the state of the servers, the first in line if several have a place; NoNode if nobody
// has.
func (v *View) Owner() trace.Node {
	for _, c := range v.Claims() {
		if c.First && !c.Former {
			return c.Owner
		}
	}
	return trace.NoNode
}

// Line is who has a claim, in line, and then who wants the lock without one, in the order in which they came.
func (v *View) Line() []trace.Node {
	var line []trace.Node
	for i, c := range v.Claims() {
		if v.own[c.Owner] == i && !c.Former {
			line = append(line, c.Owner)
		}
	}
	placed := len(line)
	for n, p := range v.s.Procs {
		if c := v.Of(trace.Node(n)); p.Phase == trace.Acquiring && (c == nil || c.Former) {
			line = append(line, trace.Node(n))
		}
	}
	slices.SortStableFunc(line[placed:], func(a, b trace.Node) int { return cmp.Compare(v.s.Procs[a].Since, v.s.Procs[b].Since) })
	return line
}

// Stale reports whether a process believes that it holds a lock, and has no claim to it.
func (v *View) Stale(n trace.Node) bool {
	p := &v.s.Procs[n]
	if !p.Believes() || v.t.Anonymous() {
		return false
	}
	for h := range p.Holds.All() {
		if !slices.ContainsFunc(v.Claims(), func(c Claim) bool { return c.Owner == n && c.First && !c.Former && v.isFor(&c, h.Lock) }) {
			return true
		}
	}
	return false
}

// Way is what a process does while it waits for a lock.
type Way uint8

const (
	NotWaiting Way = iota
	Watches        // what belongs to one other: the end of that wakes it
	WatchesAll     // the whole line: any change of it wakes it
	Follows        // what is nobody's claim: any change of it wakes it
	Listens        // for the news that the lock is free
	Asks           // again and again
	Dazed          // what it watched has gone already, and the event is on its way to it
	Expects        // what it watches is not there: nobody is in its way, and only the creation of that wakes it
	Pops           // it is blocked until a list has an element
)

// Wait is how a process waits.
type Wait struct {
	Way   Way
	On    string // the znode or the channel
	Claim Claim  // the znode as its owner's, if the process [Watches] it
}

// Wait tells what a process waits for. Of who does not tell that it waits, the watches do.
func (v *View) Wait(n trace.Node) Wait {
	p := &v.s.Procs[n]
	switch {
	case p.Waits() && p.WaitOn == "":
		return Wait{Way: Asks}
	case p.Waits():
		return v.waitOn(n, p.WaitOn)
	case p.Phase != trace.Unborn: // it tells what it does, and it does not wait
		return Wait{}
	}
	for i, c := range v.Claims() {
		if v.waitsForZnode(n, &c) {
			return Wait{Watches, c.Name, c}
		}
		if c.Owner == n {
			if w := v.Turn(i); w.Way != NotWaiting {
				return w
			}
		}
	}
	return Wait{}
}

// Turn is how the owner of one of the [View.Claims] waits for its turn, by its watches alone. One client may have several
// claims, and watches for each.
func (v *View) Turn(i int) Wait {
	c := &v.claims[i]
	watches := func(path string, list bool) bool { return slices.Contains(v.Watchers(path, list), c.Owner) }
	for ahead := i - 1; !c.First && ahead >= 0 && v.claims[ahead].Lock == c.Lock; ahead-- {
		if name := v.claims[ahead].Name; watches(name, false) {
			return Wait{Watches, name, v.claims[ahead]}
		}
	}
	if !c.First && watches(c.Lock, true) {
		return Wait{Way: WatchesAll, On: c.Lock}
	}
	for _, path := range v.watchedBy(c.Owner) {
		if trace.Parent(path) == c.Lock {
			if w := v.waitOn(c.Owner, path); w.Way == Expects {
				return w
			}
		}
	}
	return Wait{}
}

// waitOn tells what it means that a process waits for something to happen to a znode, or on a channel.
func (v *View) waitOn(n trace.Node, on string) Wait {
	if list, blocked := v.s.Procs[n].BlockedOn(); blocked {
		return Wait{Way: Pops, On: list}
	}
	if !IsZnode(on) {
		return Wait{Way: Listens, On: on}
	}
	if c, ok := v.znodeClaim(on); ok {
		return Wait{Watches, on, c}
	}
	if z := v.znode(on); z.Mode != trace.NoZnode {
		_, isLock := v.t.Places[on]
		if (isLock || z.Children > 0 || z.Pzxid > z.Czxid) && !slices.Contains(v.Watchers(on, false), n) {
			return Wait{Way: WatchesAll, On: on}
		}
		return Wait{Way: Follows, On: on}
	}
	for _, server := range v.Servers().Nodes {
		if _, armed := v.s.Watches[trace.WatchKey{Server: server, Session: v.s.Procs[n].Session, Path: on, Kind: trace.ExistWatch}]; armed {
			return Wait{Way: Expects, On: on}
		}
	}
	return Wait{Way: Dazed, On: on}
}

// InWay are the claims in the way of a process that waits: the one that it watches, or else those of its lock that come
// before its own, or else those that have a lock.
func (v *View) InWay(n trace.Node) []Claim {
	switch w := v.Wait(n); w.Way {
	case NotWaiting, Dazed, Expects:
		return nil
	case Watches:
		return []Claim{w.Claim}
	case Listens:
		if blockers := v.Blockers(n, w.On); blockers != nil {
			return blockers
		}
	}
	claims := v.Claims()
	own, has := v.own[n]
	if !has || claims[own].Former || claims[own].Leased {
		return slices.DeleteFunc(slices.Clone(claims), func(c Claim) bool { return !c.First })
	}
	first := own
	for first > 0 && claims[first-1].Lock == claims[own].Lock {
		first--
	}
	return claims[first:own:own]
}

// Ring is a deadlock that a process is part of: each waits for the next, and the last for the first. It is nil if
// there is none. What ends by itself, though its owner lives, keeps nobody waiting for ever.
func (v *View) Ring(n trace.Node) []trace.Node {
	from := map[trace.Node]trace.Node{}
	for next := []trace.Node{n}; len(next) > 0; next = next[1:] {
		for _, c := range v.waitsFor(next[0]) {
			if (c.Former || c.Leased) && c.Ends != trace.Forever {
				continue
			}
			if c.Owner == n {
				ring := []trace.Node{next[0]}
				for ring[0] != n {
					ring = append([]trace.Node{from[ring[0]]}, ring...)
				}
				return ring
			}
			if _, seen := from[c.Owner]; !seen {
				from[c.Owner] = next[0]
				next = append(next, c.Owner)
			}
		}
	}
	return nil
}

// waitsFor are the claims that must end before a process goes on. Who does not tell what it does may do several things at
// once: that it stands in line keeps nobody waiting if it goes on in another, so only who has a lock does.
func (v *View) waitsFor(n trace.Node) []Claim {
	if v.s.Procs[n].Phase != trace.Unborn {
		return v.InWay(n)
	}
	var have []Claim
	for i, c := range v.Claims() {
		if c.Owner != n {
			continue
		}
		if w := v.Turn(i); w.Way == Watches || w.Way == WatchesAll {
			for _, other := range v.claims {
				if other.First && other.Lock == c.Lock {
					have = append(have, other)
				}
			}
		}
	}
	return have
}
