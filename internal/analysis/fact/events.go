package fact

import (
	"slices"
	"sort"
	"time"

	"lockstep/internal/analysis/traceindex"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// This file classifies single events and follows their causes.

// maxCauseDepth bounds the length of the causal chain from the effect of a write back to its request. Each message adds
// two events to the chain.
const maxCauseDepth = 24

// Origin follows the causes of e back to the arrival of a client's message or to an expiry, and returns that event. It
// returns e if there is none. To find the request of a reply, use package traceindex: another client may have caused the reply.
func Origin(c *trace.Cursor, e trace.Event) trace.Event {
	for at, steps := e, 0; steps < maxCauseDepth; steps++ {
		switch {
		case at.Kind == trace.Expired, isReceived(&at, trace.Request), isReceived(&at, trace.Close), isReceived(&at, trace.Open):
			return at
		case at.Cause < 0:
			return e
		}
		at = c.At(at.Cause)
	}
	return e
}

// requestOf returns the arrival of the request that e answers. It returns e itself if that is no reply, or if the trace lacks the
// request.
func (s *scanner) requestOf(e *trace.Event) *trace.Event {
	if !traceindex.IsReply(&e.Msg) {
		return e
	}
	if arrival, ok := traceindex.Arrival(s.cursor, e); ok {
		return &arrival
	}
	return e
}

// cause returns the event that caused e, or the first event of the run if there is none.
func (s *scanner) cause(e *trace.Event) *trace.Event {
	cause := s.cursor.At(max(0, e.Cause))
	return &cause
}

// sentAt returns the time at which the message of e was sent.
func (s *scanner) sentAt(e *trace.Event) trace.Time {
	if e.Kind == trace.Send || e.Cause < 0 {
		return e.At
	}
	return s.cause(e).At
}

// lateDelay is the time in transit from which a message counts as late.
const lateDelay = 100 * time.Millisecond

// isLate reports whether a reply that a client receives was slow, or was overtaken by a fault. The request that it
// answers must then not be told as if it took effect now.
func (s *scanner) isLate(reply *trace.Event) bool {
	if reply.Cause < 0 {
		return false
	}
	return s.wasSlow(reply) || s.wasOvertaken(reply)
}

// wasSlow reports whether the message that arrives in e was in transit for at least lateDelay.
func (s *scanner) wasSlow(e *trace.Event) bool { return e.At.Sub(s.sentAt(e)) >= lateDelay }

// wasOvertaken reports whether a fault was injected while the message that arrives in e was in transit.
func (s *scanner) wasOvertaken(e *trace.Event) bool { return len(faultsIn(s.cursor, e.Cause, e.N)) > 0 }

// landmarksIn returns the landmarks of the events in the range [from, to).
func landmarksIn(t *trace.Trace, from, to int) []trace.Landmark {
	marks := t.Summary().Landmarks
	index := func(event int) int {
		return sort.Search(len(marks), func(i int) bool { return marks[i].Event >= event })
	}
	return marks[index(from):index(max(from, to))]
}

// faultsIn returns the fault events in the range [from, to).
func faultsIn(c *trace.Cursor, from, to int) (faults []trace.Event) {
	for _, l := range landmarksIn(c.Trace(), from, to) {
		if l.Kind == trace.FaultMark {
			faults = append(faults, c.At(l.Event))
		}
	}
	return faults
}

func isSent(e *trace.Event, class trace.Class) bool {
	return e.Kind == trace.Send && e.Msg.Class == class
}

func isReceived(e *trace.Event, class trace.Class) bool {
	return e.Kind == trace.Recv && e.Msg.Class == class
}

// hasChange reports whether e makes a change of type C that satisfies match.
func hasChange[C trace.Change](e *trace.Event, match func(C) bool) bool {
	return slices.ContainsFunc(e.Changes, func(change trace.Change) bool {
		c, ok := change.(C)
		return ok && match(c)
	})
}

func has[C trace.Change](e *trace.Event) bool { return hasChange(e, func(C) bool { return true }) }

// ChangesData reports whether e changes a znode, a key or a row.
func ChangesData(e *trace.Event) bool { return has[*trace.ZnodeChange](e) || has[*trace.KeyChange](e) }

// IsAcquisition reports whether a process acquires a lock in e.
func IsAcquisition(e *trace.Event) bool { return hasChange(e, (*trace.ProcChange).Acquires) }

// LastProcChange returns the last change that e makes to the state of its own process, and whether there is one.
func LastProcChange(e *trace.Event) (trace.ProcChange, bool) {
	for _, change := range slices.Backward(e.Changes) {
		if p, ok := change.(*trace.ProcChange); ok && p.Node == e.Node {
			return *p, true
		}
	}
	return trace.ProcChange{}, false
}

// requestsLock reports whether the process starts, or after a pause continues, to acquire a lock in this change.
func requestsLock(p *trace.ProcChange) bool { return p.New.WantsLock() && !p.Old.WantsLock() }

// endsWait reports whether e.Node stops waiting in e.
func endsWait(e *trace.Event) bool { return endOfWait(e) != nil }

// endOfWait returns the change in which e.Node stops waiting, or nil if e has none.
func endOfWait(e *trace.Event) *trace.ProcChange {
	for p := range trace.ChangesOf[*trace.ProcChange](e.Changes) {
		if p.Node == e.Node && p.Old.Waiting && !p.New.Waiting {
			return p
		}
	}
	return nil
}

// committedZxid returns the ID of the transaction that e commits on a server, or 0 if there is none.
func committedZxid(e *trace.Event) int64 {
	switch {
	case e.Kind == trace.Recv && e.Msg.Op == trace.Commit:
		return e.Msg.Zxid
	case e.Kind == trace.Work && e.Work.Kind == trace.Commits:
		return e.Work.Number
	}
	return 0
}

// AcknowledgesLeader reports whether m acknowledges a new leader rather than a transaction.
func AcknowledgesLeader(m *trace.Msg) bool { return m.Op == trace.Ack && uint32(m.Zxid) == 0 }

// isSelfVote reports whether a server starts an election in e. A vote for another server does not start one.
func isSelfVote(e *trace.Event) bool {
	return e.Kind == trace.Send && e.Msg.Op == trace.Vote && e.Msg.About == e.Node
}

// ClosedByClient reports whether the disconnection in e happened because the client closed the connection.
func ClosedByClient(c *trace.Cursor, e *trace.Event) bool {
	if e.Cause < 0 {
		return false
	}
	cause := c.At(e.Cause)
	return isReceived(&cause, trace.Hangup) && cause.Peer == e.Node
}

func timeoutOf(s trace.Session) time.Duration { return time.Duration(s.Timeout) * time.Millisecond }

// Recurs reports whether an event like the one behind f has happened earlier in the run, so that f needs no general
// explanation. It looks back at most maxScanned events.
func Recurs(c *trace.Cursor, f *Fact) bool {
	e := c.At(f.Cause)
	pattern := patternOf(c.Trace(), &e)
	for n := e.N - 1; n >= max(0, e.N-maxScanned); n-- {
		if past := c.At(n); past.Kind == e.Kind && patternOf(c.Trace(), &past) == pattern {
			return true
		}
	}
	return false
}

// A pattern is what similar events have in common, whichever nodes and names they concern.
type pattern struct {
	role  trace.Role
	msg   trace.Msg
	fault fault.Kind
	view  trace.ConnState
}

func patternOf(t *trace.Trace, e *trace.Event) pattern {
	m := &e.Msg
	p := pattern{role: t.Nodes[max(0, e.Node)].Role, fault: e.Fault}
	p.msg = trace.Msg{Class: m.Class, Op: m.Op, Purpose: m.Purpose, Append: m.Append, Again: m.Again, Err: m.Err}
	if change, ok := LastProcChange(e); ok && e.Kind == trace.SessionUpdate {
		p.view = change.New.ConnState
	}
	return p
}

// lossKind classifies a lost message. A lost reply differs, because its request may have taken effect.
func lossKind(e *trace.Event) *Kind {
	if e.Msg.Class == trace.Reply {
		return LosesReply
	}
	return MessageLost
}
