package fact

import (
	"cmp"
	"slices"

	"lockstep/trace"
	"lockstep/zk"
)

// This file finds changes to the znode tree, and the watches that they fire.

// treeChanges reports the changes that e makes for a client's request, and which clients they notify. It reports
// whether it added a fact.
func (s *scanner) treeChanges(e, request *trace.Event) bool {
	m := &request.Msg
	client := request.Peer
	if m.Class != trace.Close && !isWrite(m) {
		return false
	}
	deleted := DeletedZnodes(s.cursor, e)
	notified := s.notifiedBy(e)
	f := quoting(request)
	f.Nodes = notified
	switch {
	case m.Class == trace.Close && len(deleted) > 0:
		kind := ClosesSession
		if e.At.Sub(s.sentAt(request)) >= lateDelay { // up to e, which in an ensemble is the commit
			kind = ClosesSessionLate
		}
		s.add(e, kind, client, Fact{Paths: deleted, Then: notifies(notified)})
	case m.Op == trace.Delete && len(deleted) > 0:
		s.deletion(e, request, notified)
	case len(notified) == 0:
		return false
	case m.Op == trace.Create && len(s.before(e.N).Watchers(m.Path, false)) == 0:
		s.add(e, AddsChild, client, f)
	case m.Op == trace.Create:
		s.reported[request.N] = true
		s.add(e, CreatesAwaited, client, f)
	case m.Op == trace.Set:
		s.reported[request.N] = true
		s.add(e, withValue(m.Text, WritesData, UpdatesZnode), client, Fact{Path: m.Path, Text: m.Text, Then: notifies(notified)})
	case m.Op == trace.Multi:
		s.reported[request.N] = true
		f.Then = notifies(notified)
		s.add(e, CommitsMulti, client, f)
	default:
		return false
	}
	return true
}

// notifies returns the consequence that the clients are notified, or nil if there are none.
func notifies(clients []trace.Node) []Fact {
	if len(clients) == 0 {
		return nil
	}
	return []Fact{{Kind: Notifies, Nodes: clients, Count: len(clients)}}
}

// deletion reports that e deletes a znode for a client's request.
func (s *scanner) deletion(e, request *trace.Event, notified []trace.Node) {
	path := request.Msg.Path
	f := Fact{Path: path, Then: notifies(notified)}
	if len(notified) == 0 {
		f.Then = s.nobodyNotified(e, []string{path})
	}
	for z := range trace.ChangesOf[*trace.ZnodeChange](e.Changes) {
		owner := z.Old.Creator
		isForeign := z.Key.Path == path && owner != trace.NoNode && owner != request.Peer
		if isForeign && s.belongsToMaker(z.Old, e) {
			f.Other = owner
			kind := DeletesOthersZnode
			if slices.Contains(notified, owner) {
				kind = DeletesWatchersZnode
			}
			s.add(e, kind, request.Peer, f)
			return
		}
	}
	s.add(e, s.deletionKind(request), request.Peer, f)
}

// belongsToMaker reports whether a znode that e deletes still belongs to the client that created it. A persistent znode
// may be shared data, so it does only while that client holds a lock.
func (s *scanner) belongsToMaker(z trace.Znode, e *trace.Event) bool {
	return z.Mode == trace.EphemeralZnode || s.before(e.N).State().Procs[z.Creator].IsHolder()
}

// recoveredReleases reports the releases that a new leader applies in e, from the log of its predecessor.
func (s *scanner) recoveredReleases(e *trace.Event) {
	for z := range trace.ChangesOf[*trace.ZnodeChange](e.Changes) {
		client := z.Old.Creator
		if z.New.Mode != trace.NoZnode || client == trace.NoNode || s.latest(client, ReleasesZnode, DeletesZnode, DeletesToGiveUp) != nil {
			continue
		}
		if slices.ContainsFunc(s.facts, func(f Fact) bool { return f.Event == e.N && f.Path == z.Key.Path }) {
			continue // another client has deleted it
		}
		then := s.before(e.N)
		c := then.ClaimOf(client)
		p := then.State().Procs[client]
		if c != nil && c.Name == z.Key.Path && p.Phase == trace.Releasing && s.state.Sessions[p.Session].State == trace.SessionOpen {
			s.add(e, ReleasesZnode, client, Fact{Path: c.Name})
		}
	}
}

// deletionKind classifies a delete request. It is a release only if the client was releasing a lock when the request
// arrived, and the znode was its last in that queue.
func (s *scanner) deletionKind(request *trace.Event) *Kind {
	then := s.before(request.N)
	path := request.Msg.Path
	if then.State().Procs[request.Peer].Phase != trace.Releasing {
		switch c := then.ClaimOf(request.Peer); {
		case c == nil || c.Name != path || s.isRecorded(request.Peer):
		case IsGivingUp(s.cursor, request.Peer, request.N):
			return DeletesToGiveUp
		case c.First:
			return DeletesOwnClaim
		}
		return DeletesZnode
	}
	for _, c := range then.Claims() {
		remains := c.Owner == request.Peer && !c.Former && c.Name != path && zk.Parent(c.Name) == zk.Parent(path)
		deletesOthers := c.Name == path && c.Owner != request.Peer
		if remains || deletesOthers {
			return DeletesZnode
		}
	}
	return ReleasesZnode
}

// nobodyNotified returns the consequence of an event that deletes znodes and notifies no client.
func (s *scanner) nobodyNotified(e *trace.Event, deleted []string) []Fact {
	if slices.ContainsFunc(deleted, func(path string) bool { return s.fired[path] }) {
		return nil // a client is notified later, when it restores its watch
	}
	then := s.before(e.N)
	var waiters []trace.Node
	watched := false
	for i, p := range then.State().Procs {
		n := trace.Node(i)
		if s.state.Sessions[p.Session].State != trace.SessionOpen {
			continue
		}
		watched = watched || slices.ContainsFunc(deleted, func(path string) bool {
			return slices.Contains(then.Watchers(path, false), n) || slices.Contains(then.Watchers(zk.Parent(path), true), n)
		})
		awaited := slices.ContainsFunc(deleted, func(path string) bool { return p.WaitOn == path || p.WaitOn == zk.Parent(path) })
		stillWaits := p.Waits() && s.state.Procs[n].Waits() && s.lastWait[n] < e.N
		mayBeUnrecorded := s.isReal && s.watches(n, p.WaitOn) // a live run may have yet to read the notification
		if awaited && stillWaits && !s.awaitsNotification(n) && !mayBeUnrecorded {
			waiters = append(waiters, n)
		}
	}
	switch {
	case waiters != nil:
		return []Fact{{Kind: WaitersUnreachable, Nodes: waiters, Count: len(waiters)}}
	case !watched && slices.ContainsFunc(then.State().Procs, trace.Proc.WantsLock): // otherwise no client could miss it
		return []Fact{{Kind: NotifiesNobody, Count: len(deleted)}}
	}
	return nil
}

// watches reports whether a server has a watch of client n on a path at the end of the step.
func (s *scanner) watches(n trace.Node, path string) bool {
	return slices.Contains(s.end.Watchers(path, false), n) || slices.Contains(s.end.Watchers(path, true), n)
}

// awaitsNotification reports whether a notification is on its way to client n at the end of the step.
func (s *scanner) awaitsNotification(n trace.Node) bool {
	return slices.ContainsFunc(s.inFlight(), func(sent trace.Event) bool { return sent.Msg.Class == trace.Notice && sent.Peer == n })
}

// WasDeleted reports whether a znode with the given path was deleted shortly before an event. If not, a znode that is
// missing then may never have existed.
func WasDeleted(c *trace.Cursor, path string, event int) bool {
	return lastDeletion(c, path, event) >= 0
}

// lastDeletion returns the latest event shortly before the given one that deletes a znode, or -1.
func lastDeletion(c *trace.Cursor, path string, event int) int {
	for n := event - 1; n >= max(0, event-maxScanned); n-- {
		if e := c.At(n); hasChange(&e, func(z *trace.ZnodeChange) bool { return z.Key.Path == path && z.New.Mode == trace.NoZnode }) {
			return n
		}
	}
	return -1
}

// deletedBy reports whether the latest deletion of a znode before an event was at the client's request.
func (s *scanner) deletedBy(client trace.Node, path string, event int) bool {
	request := Origin(s.cursor, s.cursor.At(max(0, lastDeletion(s.cursor, path, event))))
	return isReceived(&request, trace.Request) && request.Peer == client && request.Msg.Op == trace.Delete && request.Msg.Path == path
}

// DeletedZnodes returns the sorted paths of the znodes that e deletes.
func DeletedZnodes(c *trace.Cursor, e *trace.Event) (paths []string) {
	all := trace.Event{Changes: slices.Clip(e.Changes)}
	// The end of a session deletes znodes one by one. Those that follow a notification are recorded in the event that
	// sends it.
	mayEndSession := e.Kind == trace.Expired || e.Msg.Class == trace.Close || committedZxid(e) != 0
	for n := e.N + 1; mayEndSession && n < c.Trace().Len() && c.At(n).Cause == e.N; n++ {
		all.Changes = append(all.Changes, c.At(n).Changes...)
	}
	for z := range trace.ChangesOf[*trace.ZnodeChange](all.Changes) {
		// Another client's znode is deleted by the next transaction that a new leader applies, and not by the expiry.
		ofOther := e.Kind == trace.Expired && z.Old.Creator != trace.NoNode && z.Old.Creator != e.Peer
		if z.New.Mode == trace.NoZnode && !ofOther {
			paths = append(paths, z.Key.Path)
		}
	}
	slices.Sort(paths)
	return slices.Compact(paths)
}

// notifiedBy returns the sorted clients that get a watch event as a result of e, including those whose watches are about
// to fire.
func (s *scanner) notifiedBy(e *trace.Event) []trace.Node {
	clients := slices.Clone(s.notified[e.N])
	zxid := committedZxid(e)
	if e.Kind == trace.Expired && e.N > 0 {
		commit := s.cursor.At(e.N - 1)
		zxid = committedZxid(&commit)
	}
	if zxid != 0 {
		clients = append(clients, s.byZxid[zxid]...)
	}
	revealsWrite := isSent(e, trace.Reply) || isSent(e, trace.Notice)
	if revealsWrite { // a real server's reply and watch events come in any order
		clients = append(clients, s.notified[e.Cause]...)
	}
	if s.isReal { // the trace proves its notifications, so none needs to be predicted
		return distinct(clients)
	}
	// A server has yet to fire its watches if e is its last event so far, or if it has not applied the transaction. One
	// that is down or partitioned may never apply it. A recorded server can fire them after an inferred expiry.
	pending := slices.DeleteFunc(slices.Clone(s.servers.Nodes), func(server trace.Node) bool {
		lags := zxid != 0 && s.servers.Zxid(server) < zxid
		mayFire := lags || revealsWrite || e.Inferred || e.N+1 >= s.cursor.N()
		if !mayFire {
			return true
		}
		return server != e.Node && s.isSilent(server)
	})
	for z := range trace.ChangesOf[*trace.ZnodeChange](e.Changes) {
		if len(pending) == 0 || z.Old.Mode == z.New.Mode {
			continue
		}
		for w := range s.state.Watches {
			watched := z.Key.Path
			if w.Kind == trace.ChildWatch {
				watched = zk.Parent(watched)
			}
			n := s.state.Client(w.Session)
			if w.Path == watched && n != trace.NoNode && s.state.Procs[n].Health != trace.Crashed && slices.Contains(pending, w.Server) {
				clients = append(clients, n)
			}
		}
	}
	return distinct(clients)
}

// wakesReceiver reports whether the watch event e reaches a client that is waiting for it. Recorded clients report no
// waits, so they always count as waiting.
func (s *scanner) wakesReceiver(e *trace.Event) bool { return endsWait(e) || s.isRecorded(e.Node) }

var wakeupKinds = map[trace.Op]*Kind{trace.GetChildren: WakesOnChildren, trace.Set: WakesOnData, trace.Create: WakesOnCreation}

var wakeups = []*Kind{WakesOnDeletion, WakesOnChildren, WakesOnData, WakesOnCreation}

// wakeup reports how a client reacts to a watch event. A client that is no longer waiting ignores it.
func (s *scanner) wakeup(e *trace.Event) {
	if !s.wakesReceiver(e) {
		s.add(e, IgnoresNotification, e.Node, Fact{})
		return
	}
	if !s.racesInLaterStep(e) {
		s.addWakeup(e, e)
	}
}

// addWakeup reports at e that the arrival of a notification has woken its receiver.
func (s *scanner) addWakeup(e, notification *trace.Event) {
	f := Fact{Cause: notification.N, Path: notification.Msg.Path, Next: s.next(e.Node, notification.N)}
	s.add(e, cmp.Or(wakeupKinds[notification.Msg.Op], WakesOnDeletion), e.Node, f)
}
