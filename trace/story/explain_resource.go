package story

import (
	"fmt"
	"slices"

	"lockstep/trace"
	"lockstep/trace/view"
)

// describeAccessReply describes the resource's reply to an access, including any deposits that the access overwrote.
func (t Teller) describeAccessReply(c *trace.Cursor, e *trace.Event) string {
	m, key := &e.Msg, "reply.access"
	lost := t.describeLostDeposits(c.Trace(), view.Overwritten(c.Trace(), replySendIndex(e)))
	switch {
	case m.Err != "":
		key += ".stale"
	case lost != "":
		key += ".loses"
	case m.Op == trace.Get && m.Number != 0:
		key += ".holds"
	}
	return t.Catalogue.Say(key, "sum", fmt.Sprint(m.Number), "lost", lost, "resource", c.Trace().Name(sender(e)))
}

// replySendIndex returns the index of the event in which the message of e was sent.
func replySendIndex(e *trace.Event) int {
	if e.Kind == trace.Send {
		return e.N
	}
	return e.Cause
}

// describeLostDeposits lists overwritten deposits, as in "c2's deposit of 20". It returns "" if there are none.
func (t Teller) describeLostDeposits(tr *trace.Trace, shares []view.Share) string {
	var deposits []string
	for _, s := range shares {
		deposits = append(deposits, t.Catalogue.Say("account.share", "who", tr.Name(s.Node), "sum", fmt.Sprint(s.Lost)))
	}
	if len(deposits) == 0 {
		return ""
	}
	return List(deposits)
}

// explainAccess explains e if it is an access to the protected resource. It returns true if e concerns the resource and
// so needs no other explanation.
func (x *explainer) explainAccess(e *trace.Event) bool {
	if e.Node != trace.NoNode && x.cursor.Trace().Nodes[e.Node].Role == trace.Resource && e.Kind == trace.Work {
		return true
	}
	m := &e.Msg
	if !e.Kind.HasMsg() || m.Class != trace.Access && m.Class != trace.Accessed {
		return false
	}
	args := []string{"who", x.name(e.Node), "peer", x.name(e.Peer), "what", x.teller.Message(x.cursor, e)}
	answered := e.Kind == trace.Recv && m.Class == trace.Accessed
	switch other := x.nextHolder(e); {
	case e.Kind == trace.Lost:
		x.add(3, "lost", args...)
	case e.Kind == trace.Send && m.Class == trace.Access && m.Op == trace.Get && m.Number != 0: // a new holder reads first
		x.add(9, "resource.token", append(args, "token", Token(m.Number))...)
	case !answered && !x.singleEvent:
	case e.Kind == trace.Send:
		x.add(minorWeight, "sends", args...)
	case !answered:
		x.add(minorWeight, "arrives", args...)
	case m.Err != "":
		key := "resource.refuses"
		if x.isStale(e.Node) {
			key += ".stale"
		}
		x.add(9, key, append(args, "token", Token(x.cursor.At(x.cursor.At(replySendIndex(e)).Cause).Msg.Number))...)
	case m.Number != 0:
		x.explainBalance(e, other, args)
	case m.Op != trace.Set:
		x.add(2, "resource.reads", args...)
	case other != trace.NoNode:
		x.add(9, "resource.late", append(args, "other", x.name(other))...)
	default:
		x.add(5, "resource.writes", args...)
	}
	return true
}

// explainBalance explains an access in terms of the account's balance. successor is the process that acquired the lock
// after the accessing process did, or NoNode.
func (x *explainer) explainBalance(e *trace.Event, successor trace.Node, args []string) {
	tr, at := x.cursor.Trace(), replySendIndex(e)
	account := view.AccountAt(tr, at+1)
	for _, s := range account.Shares {
		if s.Node == e.Node {
			args = append(args, "read", fmt.Sprint(s.Read), "added", fmt.Sprint(s.Wrote-s.Read))
		}
	}
	lost := x.teller.describeLostDeposits(tr, view.Overwritten(tr, at))
	args = append(args, "sum", fmt.Sprint(account.Holds), "due", fmt.Sprint(account.Due), "lost", lost, "other", x.name(successor))
	switch {
	case e.Msg.Op != trace.Set:
		x.add(2, "account.reads", args...)
	case lost != "":
		x.add(9, "account.loses", args...)
	case successor != trace.NoNode:
		x.add(9, "account.late", args...)
	default:
		x.add(5, "account.writes", args...)
	}
}

// nextHolder returns the process that was the next to acquire the lock after e.Node's latest acquisition. It ignores
// events after e, and returns NoNode if there is no such process.
func (x *explainer) nextHolder(e *trace.Event) trace.Node {
	other := trace.NoNode
	for _, l := range slices.Backward(x.cursor.Trace().Summary().Landmarks) {
		if l.Mark != trace.AcquiredMark || l.Event > e.N {
			continue
		}
		if l.Node == e.Node {
			return other
		}
		other = l.Node
	}
	return trace.NoNode
}
