package fact

import (
	"slices"

	"lockstep/internal/analysis/traceindex"
	"lockstep/internal/analysis/view"
	"lockstep/trace"
)

// access finds the facts of a message to or from the protected resource. An access happens when the resource replies.
func (s *scanner) access(e *trace.Event) {
	m := &e.Msg
	switch {
	case e.Kind == trace.Lost:
		s.add(e, lossKind(e), e.Node, quoting(e))
	case isSent(e, trace.Accessed):
		f := accessResult(s.cursor, e)
		if f.Kind == TokenRejected && s.after(e.N).Stale(e.Peer) {
			f.Kind = StaleTokenRefused
		}
		if request := s.cause(e); f.Kind == OverwritesDeposit && s.wasSlow(request) {
			f.Kind = OverwritesOnArrival
			f.Span = request.At.Sub(s.sentAt(request))
		}
		s.facts = append(s.facts, f)
	case e.Kind == trace.Send && m.Op == trace.Get && m.HasToken(): // a new holder reads first
		s.add(e, GetsToken, e.Node, Fact{Number: m.Number})
	case e.Kind == trace.Send && m.Op == trace.Set:
		s.add(e, SendsBalance, e.Node, quoting(e))
	case e.Kind == trace.Send:
		s.add(e, Sends, e.Node, quoting(e))
	default:
		s.wire(e)
	}
}

// accessResult returns the fact of the access that the resource answers in the event reply.
func accessResult(c *trace.Cursor, reply *trace.Event) Fact {
	client := reply.Peer
	isWrite := reply.Msg.Op == trace.Set
	f := Fact{Peer: reply.Node, Other: successor(c.Trace(), client, reply.N)}
	if IsRejectedAccess(reply) {
		request, _ := traceindex.Sent(c, reply)
		f.Number = request.Msg.Number
		if f.Number < 0 {
			return at(reply, NegativeToken, client, f)
		}
		return at(reply, TokenRejected, client, f)
	}
	read, write, late := ReadsResource, WritesResource, WritesLate
	if reply.Msg.Number != 0 { // traces of earlier versions record no balance
		read, write, late = ReadsBalance, Deposits, DepositsLate
		account := view.AccountAt(c.Trace(), reply.N+1)
		share := account.Shares[slices.IndexFunc(account.Shares, func(s view.AccountUsage) bool { return s.Node == client })]
		f.Deposit = &Deposit{share.Read, account.Holds, account.Due, view.Overwritten(c.Trace(), reply.N)}
	}
	switch {
	case !isWrite:
		return at(reply, read, client, f)
	case f.Deposit != nil && len(f.Deposit.Overwritten) > 0:
		return at(reply, OverwritesDeposit, client, f)
	case f.Other != trace.NoNode:
		return at(reply, late, client, f)
	}
	return at(reply, write, client, f)
}

// successor returns the process that was the next to acquire a lock after the client's latest acquisition before the
// given event, or NoNode if there is none. A later holder need not replace the client if there are several locks or permits.
func successor(t *trace.Trace, client trace.Node, event int) trace.Node {
	if len(t.Permits) > 1 || t.Permits[t.Head().Procs[client].LatestHold.Lock] > 1 {
		return trace.NoNode
	}
	next := trace.NoNode
	for _, l := range slices.Backward(landmarksIn(t, 0, event)) {
		if l.Kind == trace.AcquiredMark && l.Node == client {
			return next
		} else if l.Kind == trace.AcquiredMark {
			next = l.Node
		}
	}
	return trace.NoNode
}
