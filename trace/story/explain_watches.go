package story

import (
	"cmp"
	"fmt"
	"slices"

	"lockstep/trace"
)

// This file explains changes to the znode tree and the watches that they fire.

// explainChanges explains the changes that e makes for a client's request, and which clients they wake. It reports
// whether it added a sentence.
func (x *explainer) explainChanges(e, request *trace.Event) bool {
	m := &request.Msg
	deleted, notified := x.deletedZnodes(e), x.notifiedClients(e)
	args := []string{"who", x.name(request.Peer), "base", ShortName(m.Path), "names", List(nodeNames(x.cursor, notified)), "count", fmt.Sprint(len(notified))}
	switch {
	case m.Class == trace.Close && len(deleted) > 0:
		key := "closed.gone"
		if e.At.Sub(x.sentAt(request)) >= lateReplyDelay {
			key += ".late"
		}
		x.add(6, key, append(args, "gone", List(deleted))...)
	case m.Op == trace.Delete && len(deleted) > 0:
		key := "fires"
		switch list := x.firedWatches[trace.Parent(m.Path)] || len(x.view.Watchers(trace.Parent(m.Path), true)) > 0; {
		case len(notified) == 0:
			key = "fires.none"
		case list && x.watchedDirectly(m.Path): // both NodeDeleted and NodeChildrenChanged are sent
			key = "fires.some"
		case list:
			key = "fires.list"
		}
		weight, deletion := 6, x.describeDeletion(request)
		owner := x.unawareOwner(e, request, notified)
		if owner != trace.NoNode {
			weight, deletion = 8, x.format("deletes.other", append(args, "owner", x.name(owner))...)
		}
		if len(x.violations) > 0 && (len(notified) > 0 || owner != trace.NoNode) {
			weight = causeWeight
		}
		effect := x.format(x.plural(key, len(notified)), args...)
		if _, firesLater := x.firedWatches[m.Path]; len(notified) == 0 && firesLater { // when a client restores its watch
			effect = ""
		} else if len(notified) == 0 {
			effect = cmp.Or(x.describeUnreachableWaiters(e), effect)
		}
		x.addText(weight, deletion, effect)
	case len(notified) == 0:
		return false
	case m.Op == trace.Create && x.watchedDirectly(m.Path):
		x.writeExplained[request.N] = true
		x.add(6, "creates.expected", append(args, "mode", x.teller.createMode(m))...)
	case m.Op == trace.Create:
		x.add(6, "creates.told", args...)
	case m.Op == trace.Set:
		x.writeExplained[request.N] = true
		x.addText(6, x.describeData(request.Peer, m.Path, "set", m.Text), x.format("fires.some", args...))
	case m.Op == trace.Multi:
		x.writeExplained[request.N] = true
		x.addText(6, x.format("multi", append(args, "operations", m.Text)...), x.format("fires.some", args...))
	default:
		return false
	}
	return true
}

// unawareOwner returns the client that loses its ephemeral znode or its lock in e, through another client's request and
// without a notification. It returns NoNode if there is no such client.
func (x *explainer) unawareOwner(e, request *trace.Event, notified []trace.Node) trace.Node {
	for _, change := range e.Changes {
		z, ok := change.(*trace.ZnodeChange)
		if !ok || z.Key.Path != request.Msg.Path {
			continue
		}
		owner := z.Old.Maker
		if owner == trace.NoNode || owner == request.Peer || slices.Contains(notified, owner) {
			continue
		}
		if z.Old.Mode == trace.EphemeralZnode || x.state.Procs[owner].IsHolder() {
			return owner
		}
	}
	return trace.NoNode
}

// describeUnreachableWaiters returns a sentence about the clients that still wait for a znode that e deletes, or "" if
// there are none. The caller must have found that e notifies no client.
func (x *explainer) describeUnreachableWaiters(e *trace.Event) string {
	var waiters []trace.Node
	for n, p := range x.state.Procs {
		deletesAwaited := func(change trace.Change) bool {
			z, ok := change.(*trace.ZnodeChange)
			return ok && z.New.Mode == trace.NoZnode && z.Key.Path == p.WaitOn
		}
		if p.Waits() && x.state.Sessions[p.Session].State == trace.SessionOpen && slices.ContainsFunc(e.Changes, deletesAwaited) {
			waiters = append(waiters, trace.Node(n))
		}
	}
	for n := e.N + 1; n < x.cursor.N() && len(waiters) > 0; n++ { // a client that starts to wait later had no watch to lose
		if later := x.cursor.At(n); later.Kind == trace.Wait {
			waiters = slices.DeleteFunc(waiters, func(w trace.Node) bool { return w == later.Node })
		}
	}
	for n := range x.state.InFlight { // an earlier notification may still be on its way
		if sent := x.cursor.At(n); sent.Msg.Class == trace.Notice {
			waiters = slices.DeleteFunc(waiters, func(w trace.Node) bool { return w == sent.Peer })
		}
	}
	if len(waiters) == 0 {
		return ""
	}
	return x.format(x.plural("fires.unreachable", len(waiters)), "names", List(nodeNames(x.cursor, waiters)))
}

// watchedDirectly reports whether the znode at path has a data or existence watch. It also reports true if a watch of
// any kind fired on that path in this step.
func (x *explainer) watchedDirectly(path string) bool {
	_, fired := x.firedWatches[path]
	return fired || len(x.view.Watchers(path, false)) > 0
}

// describeDeletion returns a sentence about a delete request. It calls the deletion a release only if the client was
// releasing a lock when the request arrived, and has no other znode left in that queue.
func (x *explainer) describeDeletion(request *trace.Event) string {
	key := "deletes"
	remaining := x.claimIn(trace.Parent(request.Msg.Path), request.Peer)
	hasOther := remaining != nil && !remaining.Former && remaining.Name != request.Msg.Path
	if x.phaseAt(request.Peer, request.N) == trace.Releasing && !hasOther {
		key += ".releasing"
	}
	return x.format(key, "who", x.name(request.Peer), "base", ShortName(request.Msg.Path))
}

// inRelevantTree reports whether z is a change to the znode tree on which the explanation of e is based. In an
// ensemble, that is the tree of the server at which e occurred.
func (x *explainer) inRelevantTree(e *trace.Event, z *trace.ZnodeChange) bool {
	if x.servers.Replicated() {
		return z.Key.Server == e.Node
	}
	return z.Key.Server == x.server
}

// deletedZnodes returns the display names of the znodes that e deletes.
func (x *explainer) deletedZnodes(e *trace.Event) []string {
	changes := slices.Clone(e.Changes)
	// The end of a session deletes znodes one by one. Those that follow a notification are recorded in the event that
	// sends it.
	mayEndSession := e.Kind == trace.Expired || e.Msg.Class == trace.Close || committedZxid(e) != 0
	for n := e.N + 1; mayEndSession && n < x.cursor.N() && x.cursor.At(n).Cause == e.N; n++ {
		changes = append(changes, x.cursor.At(n).Changes...)
	}
	var paths []string
	for _, change := range changes {
		if z, ok := change.(*trace.ZnodeChange); ok && x.inRelevantTree(e, z) && z.New.Mode == trace.NoZnode {
			paths = append(paths, z.Key.Path)
		}
	}
	return distinctNames(paths)
}

// notifiedClients returns the clients that receive a watch event as a result of e. It includes both notifications in
// flight and watches that are about to fire.
func (x *explainer) notifiedClients(e *trace.Event) []trace.Node {
	nodes := slices.Clone(x.notices[e.N])
	zxid := committedZxid(e)
	if e.Kind == trace.Expired && e.N > 0 {
		commit := x.cursor.At(e.N - 1)
		zxid = committedZxid(&commit)
	}
	if zxid != 0 {
		nodes = slices.Concat(nodes, x.notifiedOfTransaction(zxid), x.pendingWatchers(zxid, e.Changes))
	}
	replied := e.Kind == trace.Send && e.Msg.Class == trace.Reply
	if replied { // the watch events may precede the reply
		nodes = append(nodes, x.notices[e.Cause]...)
	}
	if replied || e.N+1 == x.cursor.N() { // if e is the last event so far, no notification has been sent yet
		for _, change := range e.Changes {
			if z, ok := change.(*trace.ZnodeChange); ok && x.inRelevantTree(e, z) && z.Old.Mode != z.New.Mode {
				nodes = append(nodes, x.view.Watchers(z.Key.Path, false)...)
				nodes = append(nodes, x.view.Watchers(trace.Parent(z.Key.Path), true)...)
			}
		}
	}
	slices.Sort(nodes)
	return slices.Compact(nodes)
}

// endsWait reports whether e.Node stops waiting in e.
func endsWait(e *trace.Event) bool {
	return slices.ContainsFunc(e.Changes, func(change trace.Change) bool {
		p, ok := change.(*trace.ProcChange)
		return ok && p.Node == e.Node && p.Old.Waiting && !p.New.Waiting
	})
}

// canWake reports whether a watch event that is in flight would reach client n and end a wait.
func (x *explainer) canWake(n trace.Node) bool {
	p := x.state.Procs[n]
	return p.Waiting && p.Life == trace.Alive && !x.servers.CutOff(x.state, n)
}

// wakesReceiver reports whether the watch event e reaches a client that is waiting for it. Recorded clients report no
// waits, so they always count as waiting.
func (x *explainer) wakesReceiver(e *trace.Event) bool {
	return endsWait(e) || x.state.Procs[e.Node].Phase == trace.NotStarted
}

// explainWakeup explains how a client reacts to a watch event. A client that is no longer waiting ignores it.
func (x *explainer) explainWakeup(e *trace.Event) {
	if !x.wakesReceiver(e) {
		x.add(minorWeight+1, "told", "who", x.name(e.Node), "what", x.teller.Message(x.cursor, e))
		return
	}
	key := "woken"
	switch e.Msg.Op {
	case trace.GetChildren:
		key = "woken.list"
	case trace.Set:
		key = "woken.set"
	case trace.Create:
		key = "woken.comes"
	}
	x.addToGroup(e.Node, x.actionKey(key, e.Node, e.N), "base", ShortName(e.Msg.Path)).wakeups = x.countWakeups(e)
}

// countWakeups returns the number of waiting clients that are sent a watch event for the same change as notice. It
// returns 1 if the change is unknown.
func (x *explainer) countWakeups(notice *trace.Event) int {
	if notice.Cause < 0 {
		return 1
	}
	change := x.cursor.At(notice.Cause).Cause // the event that triggered the watch
	if change < 0 {
		return 1
	}
	if n, known := x.wakeupCounts[change]; known {
		return n
	}
	sent, first := map[int]bool{}, change+1 // by the index of the sending
	commit := x.cursor.At(change)
	zxid := committedZxid(&commit)
	if zxid != 0 { // other servers notify their clients at about the same time
		first = max(0, change-maxShortStepEvents)
	}
	for at := first; at < min(x.cursor.N(), notice.N+maxShortStepEvents) && at <= change+maxEvents; at++ {
		e := x.cursor.At(at)
		switch {
		case e.Msg.Class != trace.Notice || e.Cause < 0:
		case e.Kind != trace.Send:
			if !x.wakesReceiver(&e) {
				delete(sent, e.Cause)
			}
		case x.isInFlight(at) && !x.canWake(e.Peer):
		case e.Cause == change:
			sent[at] = true
		case zxid != 0: // avoid this lookup if possible: a distant event takes about 100 times as long to read
			if cause := x.cursor.At(e.Cause); committedZxid(&cause) == zxid {
				sent[at] = true
			}
		}
	}
	x.wakeupCounts[change] = len(sent)
	return len(sent)
}

// describeOtherWakeups returns a sentence saying that n other clients were also woken, or "" if there are none.
func (x *explainer) describeOtherWakeups(n int) string {
	if n <= 0 {
		return ""
	}
	return x.format(x.plural("woken.others", n), "n", fmt.Sprint(n))
}

// wasWoken reports whether a watch event caused the client to send the request that the given reply answers.
func (x *explainer) wasWoken(reply *trace.Event) bool {
	e := origin(x.cursor, *reply)
	if e.N == reply.N {
		return false
	}
	for range 2 { // step back to the sending of the request, and then to its cause
		if e.Cause < 0 {
			return false
		}
		e = x.cursor.At(e.Cause)
	}
	return e.Msg.Class == trace.Notice && e.Kind == trace.Recv
}
