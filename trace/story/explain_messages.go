package story

import (
	"cmp"
	"slices"
	"time"

	"lockstep/trace"
	"lockstep/trace/view"
)

// This file explains ZooKeeper messages and their effect on the receiver.

// explainReceive explains a message that a client receives.
func (x *explainer) explainReceive(e *trace.Event) {
	m, who := &e.Msg, x.name(e.Node)
	switch {
	case m.Class == trace.Notice:
		x.explainWakeup(e)
	case m.Class.Heartbeat():
	case m.Class != trace.Reply:
		x.add(minorWeight-1, "arrives", "who", who, "what", x.teller.Message(x.cursor, e))
	case m.Op == trace.Create && m.Err == "NodeExists":
		x.explainNodeExists(e)
	case len(x.writeExplained) > 0 && x.writeExplained[origin(x.cursor, *e).N]:
	case isWrite(m) && m.Err == "" && (x.isLate(e) || x.createWasUndone(e)):
		x.explainLateReply(e, 6)
	case isWrite(m) && m.Err == "" && x.notifiedEarlier(e):
		x.explainLateReply(e, minorWeight)
	case m.Op == trace.Multi && m.Err == "":
		x.add(6, "multi", "who", who, "operations", origin(x.cursor, *e).Msg.Text)
	case m.Err != "" && (m.Op != trace.Exists || m.Err != "NoNode"):
		x.explainErrorReply(e)
	case m.Op == trace.Create && isSequential(m.Text):
		x.add(2, x.actionKey("numbered", e.Node, e.N), "who", who, "base", createdName(m), "number", shortSequenceNumber(m.Text))
	case m.Op == trace.Create:
		x.explainCreate(e)
	case m.Op == trace.GetChildren:
		x.explainChildren(e)
	case m.Op == trace.Delete:
		x.add(minorWeight, "deleted", "who", who, "base", ShortName(m.Path))
	case m.Op == trace.Exists:
		x.explainExists(e)
	case m.Op == trace.Set:
		x.addText(4, x.describeData(e.Node, m.Path, "set", origin(x.cursor, *e).Msg.Text))
	case m.Op == trace.Get:
		if !x.explainUnreportedWait(e) {
			x.addText(4, x.describeData(e.Node, m.Path, "got", m.Text))
		}
	default:
		x.add(minorWeight, "arrives", "who", who, "what", x.teller.Message(x.cursor, e))
	}
}

// explainLateReply explains the reply to a write that took effect earlier.
func (x *explainer) explainLateReply(e *trace.Event, weight int) {
	request := origin(x.cursor, *e)
	x.add(weight, "late", "who", x.name(e.Node), "what", x.teller.Message(x.cursor, &request))
}

// explainErrorReply explains a reply that reports an error.
func (x *explainer) explainErrorReply(e *trace.Event) {
	m, who := &e.Msg, x.name(e.Node)
	switch {
	case m.Op == trace.Delete && m.Err == "NoNode":
		x.add(6, "deletes.gone", "who", who, "base", ShortName(m.Path))
	case m.Op == trace.Multi && m.Text != "":
		x.add(6, "multi.error", "who", who, "operation", m.Text, "err", m.Err)
	case m.Err == "BadVersion" && (m.Op == trace.Set || m.Op == trace.Delete):
		x.add(6, "bad_version", "who", who, "op", Operation(m.Op.String()), "base", ShortName(m.Path))
	default:
		x.add(4, "error", "who", who, "op", Operation(m.Op.String()), "err", m.Err)
	}
}

func isWrite(m *trace.Msg) bool {
	return m.Op == trace.Create || m.Op == trace.Delete || m.Op == trace.Set || m.Op == trace.SetACL || m.Op == trace.Multi
}

// lateReplyDelay is the time in transit from which a reply counts as late.
const lateReplyDelay = 100 * time.Millisecond

// isLate reports whether a reply that a client receives was slow, or was overtaken by a fault. The request that it
// answers must then not be narrated as if it took effect now.
func (x *explainer) isLate(reply *trace.Event) bool {
	if reply.Cause < 0 {
		return false
	}
	if reply.At.Sub(x.cursor.At(reply.Cause).At) >= lateReplyDelay {
		return true
	}
	return slices.ContainsFunc(landmarksIn(x.cursor, reply.Cause, reply.N), func(l trace.Landmark) bool { return l.Mark == trace.FaultMark })
}

// createWasUndone reports whether a reply confirms a znode that was created in an earlier step and no longer exists.
func (x *explainer) createWasUndone(reply *trace.Event) bool {
	if reply.Msg.Op != trace.Create || origin(x.cursor, *reply).N >= x.firstEvent {
		return false
	}
	_, exists := x.state.Znodes[trace.ZnodeKey{Server: reply.Peer, Path: cmp.Or(reply.Msg.Text, reply.Msg.Path)}]
	return !exists
}

// notifiedEarlier reports whether the request that a reply answers notified a client in an earlier step. That step
// has already explained the write.
func (x *explainer) notifiedEarlier(reply *trace.Event) bool {
	request := origin(x.cursor, *reply)
	if request.N+1 >= x.firstEvent {
		return false
	}
	next := x.cursor.At(request.N + 1)
	return next.Msg.Class == trace.Notice && next.Cause == request.N
}

// sentAt returns the time at which the message of e was sent.
func (x *explainer) sentAt(e *trace.Event) trace.Time {
	if e.Kind == trace.Send || e.Cause < 0 {
		return e.At
	}
	return x.cursor.At(e.Cause).At
}

// isInFlight reports whether the message sent in the event with the given index is still in transit at the end of the step.
func (x *explainer) isInFlight(send int) bool {
	_, ok := x.state.InFlight[send]
	return ok
}

// replyArrives reports whether the client receives the reply to a request within the step, which must be a short one.
func (x *explainer) replyArrives(request *trace.Event) bool {
	for n := request.N + 1; n < x.cursor.N(); n++ {
		if e := x.cursor.At(n); e.Kind == trace.Recv && e.Msg.Class == trace.Reply && origin(x.cursor, e).N == request.N {
			return true
		}
	}
	return false
}

// explainNodeExists explains why a create request fails with NodeExists.
func (x *explainer) explainNodeExists(e *trace.Event) {
	path, who := e.Msg.Path, x.name(e.Node)
	args := []string{"base", ShortName(path), "owner", x.creatorName(path)}
	switch {
	case origin(x.cursor, *e).Msg.Append:
		key := "taken.sequential"
		if _, exists := x.state.Znodes[trace.ZnodeKey{Server: x.server, Path: path + lastSequenceNumber}]; exists {
			key = "taken.exhausted"
		}
		x.add(8, key, "who", who, "parent", trace.Parent(path), "number", lastSequenceNumber)
	case x.creatorName(path) == who:
		x.add(6, "taken.own", append(args, "who", who)...)
	case x.wasWoken(e):
		x.addToGroup(e.Node, x.actionKey("in_vain", e.Node, e.N), args...)
	default:
		x.addToGroup(e.Node, x.actionKey("taken", e.Node, e.N), args...)
	}
}

// lastSequenceNumber is the value at which a parent's counter stops, since ZooKeeper 3.6.
const lastSequenceNumber = "2147483647"

// explainUnreportedWait explains the watch that a successful read sets, if its client is a recorded one, which reports
// no waits. It reports whether it did so.
func (x *explainer) explainUnreportedWait(reply *trace.Event) bool {
	n, path := reply.Node, reply.Msg.Path
	if x.state.Procs[n].Phase != trace.NotStarted || !origin(x.cursor, *reply).Msg.Watch {
		return false
	}
	if wait := x.view.Wait(n); wait.Way == view.Watches && wait.On == path && wait.Claim.Owner != n {
		x.explainWait(n)
	} else if reply.Msg.Op == trace.Get {
		x.addText(4, x.describeData(n, path, "got", reply.Msg.Text), x.format("got.watch"))
	} else {
		x.add(4, "exists", "who", x.name(n), "base", ShortName(path))
	}
	return true
}

// creations lists the znodes that one client creates in a step.
type creations struct {
	sentenceIndex int // index of the client's sentence in explainer.sentences
	names         []string
}

// explainCreate explains a successful reply to a request to create a non-sequential znode. All such znodes that a
// client creates in a step share one sentence.
func (x *explainer) explainCreate(e *trace.Event) {
	request := origin(x.cursor, *e)
	args := []string{"who", x.name(e.Node), "base", createdName(&e.Msg), "mode", x.teller.createMode(&request.Msg)}
	x.holdExplained[e.Node] = true
	name := x.format("created.item", args...)
	switch c := x.creations[e.Node]; {
	case c == nil:
		x.creations[e.Node] = &creations{len(x.sentences), []string{name}}
		x.sentences = append(x.sentences, sentence{x.format(x.actionKey("created", e.Node, e.N), args...), 6})
	case !slices.Contains(c.names, name):
		c.names = append(c.names, name)
		x.sentences[c.sentenceIndex].text = x.format("created.several", append(args, "names", List(c.names))...)
	}
}

// describeData returns a sentence about a getData or setData request. The value is empty if it is null or was not
// recorded.
func (x *explainer) describeData(client trace.Node, path, key, value string) string {
	if value == "" {
		key += ".bare"
	}
	return x.format(key, "who", x.name(client), "base", ShortName(path), "text", value)
}

// explainExists explains the reply to an "exists" request. A positive reply can be stale if the server has lost contact
// with the leader.
func (x *explainer) explainExists(e *trace.Event) {
	args := []string{"who", x.name(e.Node), "base", ShortName(e.Msg.Path)}
	_, exists := x.state.Znodes[trace.ZnodeKey{Server: x.server, Path: e.Msg.Path}]
	switch missing, watch := e.Msg.Err == "NoNode", origin(x.cursor, *e).Msg.Watch; {
	case missing && !watch:
		x.add(3, "exists.no", args...)
	case missing && !x.state.Procs[e.Node].WantsLock() && x.phaseAt(e.Node, e.N) != trace.Acquiring:
		x.add(3, "absent", args...)
	case missing:
		x.add(3, x.actionKey("gone", e.Node, e.N), args...)
	case watch:
		if !x.explainUnreportedWait(e) {
			x.add(minorWeight, "exists", args...)
		}
	case exists, e.Peer == x.server: // the znode may have been deleted since the reply
		x.add(7, "exists.now", append(args, "server", x.name(e.Peer))...)
	default:
		x.add(7, "exists.old", append(args, "server", x.name(e.Peer))...)
	}
}

// explainSend explains the sending of a message. It is used only in short steps.
func (x *explainer) explainSend(e *trace.Event) {
	m, what := &e.Msg, x.teller.Message(x.cursor, e)
	switch {
	case m.Class.Heartbeat():
	case m.Class == trace.Peer:
		if x.singleEvent {
			x.explainPeerSend(e)
		}
	case x.isServer(e.Node) && m.Class == trace.Notice && x.explainFromNotice(e):
	case x.isServer(e.Node) && m.Class == trace.Notice:
		x.add(minorWeight, "sends.event", "who", x.name(e.Peer), "what", what)
	case x.isServer(e.Node) && m.Class == trace.Reply && x.explainFromReply(e):
	case x.isServer(e.Node) && m.Class == trace.Reply:
		if x.isInFlight(e.N) {
			x.add(minorWeight, "sends.reply", "who", x.name(e.Peer), "what", what)
		}
	case m.Class == trace.Request:
		key := "asks." + m.Op.String()
		if _, ok := x.teller.Catalogue["why."+key]; !ok {
			key = "asks.other"
		}
		if m.Watch {
			key = x.variant(key, ".watch")
		}
		if x.isInFlight(e.N) {
			key = x.variant(key, ".pending")
		}
		weight := minorWeight
		if m.Op == trace.Sync { // a "sync" request is always deliberate, so it is worth mentioning
			weight = 4
		}
		x.add(weight, key, "who", x.name(e.Node), "base", ShortName(m.Path), "what", what)
	case m.Class == trace.Hangup:
		if x.singleEvent { // in longer steps, the change of session state is more informative
			x.add(minorWeight-1, "hangs_up", "who", x.name(e.Node), "peer", x.name(e.Peer))
		}
	default:
		x.add(minorWeight-1, "sends", "who", x.name(e.Node), "peer", x.name(e.Peer), "what", what)
	}
}

// explainRequest explains a message that a server receives: what it changes, and which clients it wakes.
func (x *explainer) explainRequest(e *trace.Event) {
	m := &e.Msg
	if m.Class.Heartbeat() || x.explainChanges(e, e) || !x.shortStep {
		return
	}
	what := x.teller.Message(x.cursor, e)
	switch {
	case x.servers.Replicated() && m.Op == trace.Sync:
		x.add(4, "syncs", "server", x.name(e.Node), "who", x.name(e.Peer))
	case x.servers.Replicated() && (isWrite(m) || m.Class == trace.Close):
		x.add(minorWeight, "needs.quorum", "server", x.name(e.Node), "who", x.name(e.Peer), "what", what)
	case x.servers.Replicated() && m.Class == trace.Request:
		x.add(minorWeight, "reads", "server", x.name(e.Node), "who", x.name(e.Peer), "what", what)
	case m.Class == trace.Request:
		if !x.replyArrives(e) {
			x.add(minorWeight, "serves", "who", x.name(e.Peer), "what", what)
		}
	default:
		x.add(minorWeight-1, "arrives", "who", x.name(e.Node), "what", what)
	}
}

// A real server does not reveal when it executes a request. The only evidence is the reply and the watch events, which
// can come in either order. The following two methods explain the request from whichever of these appears in an earlier
// step.

// explainFromReply explains the changes made by a request, based on its reply. It reports whether the reply needs no
// further explanation.
func (x *explainer) explainFromReply(e *trace.Event) bool {
	request, ok := x.causingRequest(e)
	if !ok || !changesTree(e) {
		return false
	}
	for at := request.N + 1; at < x.firstEvent; at++ {
		if past := x.cursor.At(at); past.Kind == trace.Send && past.Msg.Class == trace.Notice && past.Cause == e.Cause {
			return true
		}
	}
	return x.explainChanges(e, &request)
}

// explainFromNotice explains a deletion based on a watch event that precedes the reply. It reports whether it added a
// sentence.
func (x *explainer) explainFromNotice(e *trace.Event) bool {
	request, ok := x.causingRequest(e)
	if !ok || request.Msg.Op != trace.Delete || changesTree(&request) {
		return false
	}
	for at := request.N + 1; at < x.cursor.N(); at++ {
		if reply := x.cursor.At(at); reply.Kind == trace.Send && reply.Msg.Class == trace.Reply && reply.Cause == e.Cause {
			return false
		}
	}
	x.addText(6, x.describeDeletion(&request), x.format("fires.some", "names", List(nodeNames(x.cursor, x.notices[e.Cause]))))
	return true
}

// causingRequest returns the request that caused a server to send the reply or watch event e, and whether there is one.
func (x *explainer) causingRequest(e *trace.Event) (trace.Event, bool) {
	if e.Cause < 0 {
		return trace.Event{}, false
	}
	request := x.cursor.At(e.Cause)
	return request, request.Kind == trace.Recv && request.Msg.Class == trace.Request
}

func changesTree(e *trace.Event) bool {
	return slices.ContainsFunc(e.Changes, func(c trace.Change) bool { _, ok := c.(*trace.ZnodeChange); return ok })
}
