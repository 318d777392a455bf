package sweep

import (
	"slices"
	"strings"
	"time"

	"lockstep/trace"
)

// This file has the checks that the rules of several services share.

func not(holds check) check { return func(c *evidence) bool { return !holds(c) } }

func either(checks ...check) check {
	return func(c *evidence) bool { return slices.ContainsFunc(checks, func(holds check) bool { return holds(c) }) }
}

func both(checks ...check) check {
	return func(c *evidence) bool {
		return !slices.ContainsFunc(checks, func(holds check) bool { return !holds(c) })
	}
}

// ofOther applies checks to the fact's other node instead of its subject.
func ofOther(checks ...check) check {
	return func(c *evidence) bool { return c.Other != trace.NoNode && c.about(c.Other, checks) }
}

// ofNodes applies checks to each of the fact's nodes, of which there must be some.
func ofNodes(checks ...check) check {
	return func(c *evidence) bool {
		return len(c.Nodes) > 0 && every(c.Nodes, func(n trace.Node) bool { return c.about(n, checks) })
	}
}

func (c *evidence) about(n trace.Node, checks []check) bool {
	other := *c
	other.who = n
	return both(checks...)(&other)
}

func every[T any](items []T, holds func(T) bool) bool {
	return !slices.ContainsFunc(items, func(item T) bool { return !holds(item) })
}

func sameSet(a, b []trace.Node) bool {
	return slices.Equal(slices.Sorted(slices.Values(a)), slices.Sorted(slices.Values(b)))
}

// near reports whether two durations are the same to the precision with which they are displayed.
func near(a, b time.Duration) bool { return (a - b).Abs() <= time.Millisecond }

// does, doesInStep and hasDone check that the subject has an incident with one of the verbs: at the fact's event, in
// the step, or up to that event.
func does(verbs ...verb) check {
	return func(c *evidence) bool { return c.did(c.who, c.before.n, c.at.n, verbs...) }
}

func doesInStep(verbs ...verb) check {
	return func(c *evidence) bool { return c.did(c.who, c.start.n, c.end.n, verbs...) }
}

func hasDone(verbs ...verb) check {
	return func(c *evidence) bool { return c.did(c.who, 0, c.at.n, verbs...) }
}

// inOrder checks that the subject has incidents with the verbs in the step, in this order.
func inOrder(verbs ...verb) check {
	return func(c *evidence) bool {
		rest := verbs
		for _, i := range c.between(c.start.n, c.end.n) {
			if len(rest) > 0 && i.verb == rest[0] && i.who == c.trace.Name(c.who) {
				rest = rest[1:]
			}
		}
		return len(rest) == 0
	}
}

// was, isNow and stays check the subject's state: before the fact's event, after it, or at the end of the step.
func was(state func(moment, trace.Node) bool) check {
	return func(c *evidence) bool { return state(c.before, c.who) }
}

func isNow(state func(moment, trace.Node) bool) check {
	return func(c *evidence) bool { return state(c.at, c.who) }
}

func stays(state func(moment, trace.Node) bool) check {
	return func(c *evidence) bool { return state(c.end, c.who) }
}

func inPhase(phases ...trace.ProcPhase) func(moment, trace.Node) bool {
	return func(m moment, n trace.Node) bool { return slices.Contains(phases, m.proc(n).Phase) }
}

func sees(views ...trace.ConnState) func(moment, trace.Node) bool {
	return func(m moment, n trace.Node) bool { return slices.Contains(views, m.proc(n).ConnState) }
}

func inSession(states ...trace.SessionState) func(moment, trace.Node) bool {
	return func(m moment, n trace.Node) bool { return slices.Contains(states, m.session(n).State) }
}

func onDuty(kinds ...trace.ServerRoleKind) func(moment, trace.Node) bool {
	return func(m moment, n trace.Node) bool { return slices.Contains(kinds, m.duty(n).Kind) }
}

func hasZnode(mode trace.ZnodeMode) func(moment, trace.Node) bool {
	return func(m moment, n trace.Node) bool { return m.znodesOf(n, mode) != nil }
}

func holdsAny(m moment, n trace.Node) bool { return m.proc(n).Holds != "" }

// occurs checks the kind of the fact's event, and that it is the subject's.
func occurs(k trace.EventKind) check {
	return func(c *evidence) bool { return c.e.Kind == k && c.e.Node == c.who }
}

// message checks that the fact's event sends, receives or loses a message of one of the classes, or of any if none is given.
func message(k trace.EventKind, classes ...trace.Class) check {
	return func(c *evidence) bool {
		return c.e.Kind == k && (len(classes) == 0 || slices.Contains(classes, c.e.Msg.Class))
	}
}

func work(what trace.WorkKind) check {
	return func(c *evidence) bool { return c.e.Kind == trace.Work && c.e.Work.Kind == what }
}

func bySubject(c *evidence) bool      { return c.e.Node == c.who }
func toSubject(c *evidence) bool      { return c.e.Peer == c.who }
func atPeer(c *evidence) bool         { return c.e.Node == c.Peer }
func withPeer(c *evidence) bool       { return c.e.Peer == c.Peer }
func aboutOther(c *evidence) bool     { return c.e.Work.About == c.Other }
func namesPath(c *evidence) bool      { return c.e.Msg.Path == c.Path }
func quotesEvent(c *evidence) bool    { return c.Text != "" && strings.Contains(c.e.Text, c.Text) }
func otherIsSelf(c *evidence) bool    { return c.Other == c.who }
func otherIsUnknown(c *evidence) bool { return c.Other == trace.NoNode }
func countsServers(c *evidence) bool  { return c.Total == len(c.servers()) }
func isEnsemble(c *evidence) bool     { return len(c.servers()) > 1 }

// asked checks that the fact is about the subject's request, with one of the operations if any is given.
func asked(ops ...trace.Op) check {
	return func(c *evidence) bool {
		return c.x.client == c.who && c.x.sent < c.end.n && (len(ops) == 0 || slices.Contains(ops, c.x.request.Op))
	}
}

// answered checks that the server has replied to the subject's request with an error, or with success if err is "".
func answered(err string, ops ...trace.Op) check {
	return both(asked(ops...), isReplied, func(c *evidence) bool { return c.x.reply.Err == err })
}

func isServed(c *evidence) bool     { return c.x.served < c.end.n }
func isReplied(c *evidence) bool    { return c.x.replied < c.end.n }
func isReceived(c *evidence) bool   { return c.x.received < c.end.n }
func isRejected(c *evidence) bool   { return isReplied(c) && c.x.reply.Err != "" }
func askedPeer(c *evidence) bool    { return c.x.server == c.Peer }
func askedForPath(c *evidence) bool { return c.x.request.Path == c.Path }
func askedToWatch(c *evidence) bool { return c.x.request.Watch }
func askedEarlier(c *evidence) bool { return c.x.sent < c.e.N }
func quotesRequest(c *evidence) bool {
	return c.Msg.Op == c.x.request.Op && c.Msg.Text == c.x.request.Text
}
func quotesError(c *evidence) bool { return c.Msg.Op == c.x.reply.Op && c.Msg.Err == c.x.reply.Err }

// replyInFlight checks that the reply has been sent, and has neither arrived nor been lost by the end of the step.
func replyInFlight(c *evidence) bool { return isReplied(c) && c.inFlight(c.x.replied) }

func (c *evidence) inFlight(send int) bool {
	arrival, arrives := c.arrivals[send]
	return !arrives || arrival >= c.end.n
}

// changesInStep checks that some event of the step makes a change of type T.
func changesInStep[T trace.Change](c *evidence) bool {
	return c.first(c.start.n, c.end.n, func(e *trace.Event) bool {
		return slices.ContainsFunc(e.Changes, func(change trace.Change) bool { _, ok := change.(T); return ok })
	}) != nil
}

func nobodyHasRequested(c *evidence) bool {
	return !slices.ContainsFunc(c.between(0, c.end.n), func(i incident) bool { return i.verb == requests })
}

// latest returns the event of a node's latest incident with the verb up to the fact's event, or -1.
func (c *evidence) latest(n trace.Node, v verb) int {
	for _, i := range slices.Backward(c.between(0, c.at.n)) {
		if i.verb == v && i.who == c.trace.Name(n) {
			return i.event
		}
	}
	return -1
}

// notifies checks that the fact's nodes are exactly the clients to which its event sends a notification. In an
// ensemble, each server sends its own when it applies the change, which may be after the step.
func notifies(c *evidence) bool {
	sent := func(n trace.Node) bool { return c.did(n, c.e.N, never, isNotified) }
	immediate := c.nodes(func(n trace.Node) bool {
		return slices.ContainsFunc(c.between(c.e.N, c.end.n), func(i incident) bool {
			return i.verb == isNotified && c.events[i.event].Peer == n && c.events[i.event].Cause == c.e.N
		})
	})
	return every(c.Nodes, sent) && every(immediate, func(n trace.Node) bool { return slices.Contains(c.Nodes, n) })
}

func countsNodes(c *evidence) bool { return c.Count == len(c.Nodes) }
