package fact

import (
	"path"
	"slices"
	"strings"

	"lockstep/internal/analysis/view"
	"lockstep/internal/zookeeper/lockname"
	"lockstep/trace"
	"lockstep/zk"
)

// This file finds the order of a lock's queue, and which client waits for which.

// children reports what a client learns from a getChildren reply, usually its position in the queue.
func (s *scanner) children(e, request *trace.Event) {
	n := e.Node
	dir := request.Msg.Path
	names := e.Msg.Children()
	then := s.whenAnswered(e)
	claim := claimIn(then, dir, n)
	f := Fact{Next: s.next(n, e.N)}
	created := ""
	if claim == nil {
		created = s.createdZnode(e)
	}
	noQueue := claim == nil && !lockname.IsSequential(created) && f.Next != Enqueues
	listsDeleted := slices.Contains(names, created) // a lagging server can list a deleted znode
	switch {
	case !s.listsQueue(then, e, dir, claim), noQueue, listsDeleted:
		s.add(e, ListsChildren, n, Fact{Paths: slices.Sorted(slices.Values(names)), Total: int(e.Msg.Number)})
	case claim == nil && lockname.IsSequential(created):
		s.add(e, LostPlace, n, f)
	case claim == nil:
		s.add(e, NotQueued, n, f)
	case claim.Former && f.Next == Enqueues:
	case claim.Former:
		f.Own = claim.Name
		s.add(e, UsesFormerZnode, n, f)
	default:
		f.Own = claim.Name
		if slices.Contains(names, path.Base(f.Own)) && s.revealsCreate(e, f.Own) {
			s.add(e, FindsOwnZnode, n, f)
		}
		s.position(e, predecessors(then, e, claim), request.Msg.Watch, f)
	}
}

// revealsCreate reports whether a getChildren reply is its receiver's first sign of a znode whose create got no reply.
func (s *scanner) revealsCreate(list *trace.Event, znode string) bool {
	for n := list.N - 1; n >= max(0, list.N-maxLookback); n-- {
		e := s.cursor.At(n)
		namesZnodes := e.Msg.Op == trace.GetChildren || e.Msg.Op == trace.Create
		if e.Node == list.Node && isReceived(&e, trace.Reply) && namesZnodes {
			break
		}
		if e.Kind == trace.Lost && e.Msg.Op == trace.Create && e.Msg.Text == znode {
			return true
		}
	}
	return false
}

// position reports a client's position in the queue, given the znodes ahead of its own.
func (s *scanner) position(e *trace.Event, ahead []string, watchesChildren bool, f Fact) {
	permits := s.trace.Permits[zk.Parent(f.Own)]
	switch {
	case len(ahead) == 0 && lockname.IsSequential(f.Own):
		s.add(e, IsFirst, e.Node, f)
	case len(ahead) == 0:
		s.add(e, FindsNoneAhead, e.Node, f)
	case f.Next == Holds && permits <= 1: // the client does not think that any znode is ahead
		s.add(e, ListsChildren, e.Node, Fact{Paths: slices.Sorted(slices.Values(e.Msg.Children())), Total: int(e.Msg.Number)})
	case watchesChildren && permits <= 1:
		s.add(e, IsNotFirst, e.Node, Fact{})
	default:
		f.Count = len(ahead)
		if permits > 1 && len(ahead) >= permits {
			f.Then = []Fact{{Kind: HasPermits, Path: zk.Parent(f.Own), Total: permits}}
		}
		s.add(e, IsBehind, e.Node, f)
	}
}

// claimIn returns process n's claim among the children of dir, or nil if it has none.
func claimIn(v *view.View, dir string, n trace.Node) (found *view.Claim) {
	if main := v.ClaimOf(n); main == nil || zk.Parent(main.Name) == dir {
		return main
	}
	for _, c := range v.Claims() {
		hasCurrent := found != nil && !found.Former // a claim of the current session is preferred
		if c.Owner == n && zk.Parent(c.Name) == dir && !hasCurrent {
			found = &c
		}
	}
	return found
}

// listsQueue reports whether a getChildren reply for dir tells the client its position in a lock's queue. Otherwise the
// client is listing something else, such as the members of a group or a barrier.
func (s *scanner) listsQueue(v *view.View, list *trace.Event, dir string, claim *view.Claim) bool {
	numbered := claim != nil && lockname.IsSequential(claim.Name)
	switch v.State().Procs[list.Node].Phase {
	case trace.Running:
		return numbered
	case trace.NotStarted: // a recorded client, which may use many locks from several threads
		if !numbered {
			return false
		}
		names := list.Msg.Children()
		isTruncated := len(names) < int(list.Msg.Number)
		return isTruncated || slices.Contains(names, path.Base(claim.Name))
	}
	return claim != nil || v.ClaimOf(list.Node) == nil || s.trace.Permits[dir] > 0
}

// predecessors returns the znodes that precede claim in a getChildren reply, in queue order. If the trace truncated
// that list, it uses the claims in v instead.
func predecessors(v *view.View, list *trace.Event, claim *view.Claim) (ahead []string) {
	if names := list.Msg.Children(); len(names) == int(list.Msg.Number) {
		for _, name := range names {
			if lockname.IsSequential(name) && zk.SequenceNumber(name) < zk.SequenceNumber(claim.Name) {
				ahead = append(ahead, claim.Lock+"/"+name)
			}
		}
		slices.SortFunc(ahead, func(a, b string) int { return strings.Compare(zk.SequenceNumber(a), zk.SequenceNumber(b)) })
		return ahead
	}
	for _, c := range v.Claims() {
		if c.Name == claim.Name {
			break
		}
		if zk.Parent(c.Name) == zk.Parent(claim.Name) {
			ahead = append(ahead, c.Name)
		}
	}
	return ahead
}

// createdZnode returns the name of the znode that the receiver of a getChildren reply has created since it requested the
// lock, or "" if there is none.
func (s *scanner) createdZnode(list *trace.Event) string {
	for n := list.N - 1; n >= max(0, list.N-maxLookback); n-- {
		switch e := s.cursor.At(n); {
		case e.Node != list.Node:
		case e.Kind == trace.Recv && e.Msg.Op == trace.Create && e.Msg.Err == "":
			return path.Base(e.Msg.Text)
		case e.Kind == trace.Phase && hasChange(&e, requestsLock):
			return ""
		}
	}
	return ""
}

// wait reports what process n waits for at the end of the step, unless a later event starts that wait.
func (s *scanner) wait(e *trace.Event, n trace.Node) {
	if s.lastWait[n] > e.N {
		return
	}
	w := s.end.Wait(n)
	p := s.state.Procs[n]
	if state := s.state.Sessions[p.Session].State; state == trace.SessionEnded || state == trace.SessionTimeout {
		return // its watches are gone
	}
	f := Fact{Path: w.On}
	switch w.Way {
	case view.Polls:
		if p.WantsLock() && p.ConnState == trace.Connected {
			s.add(e, Sleeps, n, f)
		}
	case view.WatchesData:
		if slices.Contains(s.watchers(w.On, false), n) { // its watch has not fired yet
			s.add(e, WatchesData, n, f)
		}
	case view.WatchFired:
		if s.awaitsNotification(n) {
			s.add(e, AwaitsNotification, n, f)
		}
	case view.AwaitsCreation:
		if p.WantsLock() {
			s.add(e, WaitsForNothing, n, f)
		} else {
			s.add(e, AwaitsCreation, n, f)
		}
	case view.WatchesChildren:
		if slices.Contains(s.watchers(w.On, true), n) { // its watch has not fired yet
			s.add(e, WatchesChildren, n, f)
		}
	case view.Watches:
		watchers := s.watchers(w.On, false)
		f.Other = w.Claim.Owner
		f.Total = len(watchers)
		kind := s.watchKind(n, &w.Claim, &f)
		isDeadlocked := kind.Importance == Critical
		waitsOn := isDeadlocked || slices.Contains(watchers, n) // its watch can still fire
		if waitsOn && !s.awaitsNotification(n) {
			s.add(e, kind, n, f)
		}
	}
}

// watchers returns the clients whose watches on a znode, or on its children, can still fire at the end of the step.
func (s *scanner) watchers(path string, children bool) []trace.Node {
	if s.liveWatches == nil {
		s.liveWatches = map[watch][]trace.Node{}
		for w := range s.state.Watches {
			if session := s.state.Sessions[w.Session]; session.State == trace.SessionOpen && s.state.Procs[w.Server].Health != trace.Crashed {
				target := watch{w.Path, w.Kind == trace.ChildWatch}
				s.liveWatches[target] = append(s.liveWatches[target], session.Client)
			}
		}
		for target, clients := range s.liveWatches {
			s.liveWatches[target] = distinct(clients)
		}
	}
	return s.liveWatches[watch{path, children}]
}

type watch struct {
	path     string
	children bool
}

// watchKind classifies the wait of process n for a claim that has f.Total watchers. For a deadlock, it sets f.Nodes.
func (s *scanner) watchKind(n trace.Node, c *view.Claim, f *Fact) *Kind {
	cycle := s.end.Deadlock(n)
	alone := f.Total == 1 && len(s.watchers(zk.Parent(c.Name), true)) == 0
	waitsLater := func(other trace.Node) bool { return s.lastWait[other] > s.lastWait[n] }
	closesCycle := len(cycle) > 1 && !slices.ContainsFunc(cycle, waitsLater) // so that a deadlock is told once
	switch {
	case len(cycle) == 1:
		return WaitsForItself
	case closesCycle:
		f.Nodes = cycle
		return Deadlock
	case alone && s.isPredecessor(c, n) && s.isReaderBehindWriter(n, c):
		return WatchesWriter
	case alone && s.isPredecessor(c, n):
		return WatchesPredecessor
	case alone && s.end.ClaimOf(n) != nil:
		return WatchesAlone
	case c.Ends == trace.Forever:
		return WatchesPersistent
	case f.Total > 1:
		return WatchesWithOthers
	}
	return WatchesFirst
}

// isPredecessor reports whether c immediately precedes a claim of process n in the queue.
func (s *scanner) isPredecessor(c *view.Claim, n trace.Node) bool {
	claims := s.end.Claims()
	next := 1 + slices.IndexFunc(claims, func(other view.Claim) bool { return other.Name == c.Name })
	return next > 0 && next < len(claims) && claims[next].Lock == c.Lock && claims[next].Owner == n
}

// isReaderBehindWriter reports whether process n requests a share of a lock, and c is a request for all of that lock. To call c
// its predecessor would state the rule of a mutex. An owner with several claims may be both a reader and a writer.
func (s *scanner) isReaderBehindWriter(n trace.Node, c *view.Claim) bool {
	reader, writer := s.state.Procs[n].LatestHold, s.state.Procs[c.Owner].LatestHold
	isAnotherOfOwner := func(other view.Claim) bool { return other.Owner == c.Owner && other.Name != c.Name }
	if reader.Lock != writer.Lock || slices.ContainsFunc(s.end.Claims(), isAnotherOfOwner) {
		return false
	}
	return s.trace.Permits[reader.Lock] > 1 && reader.Share > 0 && writer.Share == 0
}
