package traceindex

import (
	"cmp"
	"slices"

	"lockstep/trace"
)

// This file matches each reply in a trace with the request that it answers.
//
// A trace has no request IDs, and the cause of a reply is not always its request. In an ensemble, a commit causes the reply to a
// write or a sync, and its causes need not lead back to the request. Another client's push causes the reply to a BLPOP. So there
// are two rules:
//
//  1. If the arrival of an unanswered request has caused the reply, that is its request.
//  2. Otherwise it is the oldest unanswered request on the connection, because a server answers in order.
//
// In either case, the request must have the client, the server, the operation and the path of the reply.
//
// The package pairs the lock's own requests, and those to the protected resource. It ignores heartbeats, handshakes and what a
// client library sends by itself.

// A Request holds the numbers of a request's events. Sent identifies it among the requests of a run.
type Request struct {
	Sent    int
	Arrived int // Never if the request is in flight or lost
}

var noRequest = Request{Sent: Never, Arrived: Never}

// IsRequest reports whether m is a request that this package pairs.
func IsRequest(m *trace.Msg) bool { return m.Class == trace.Request || m.Class == trace.Access }

// IsReply reports whether m is a reply that this package pairs.
func IsReply(m *trace.Msg) bool { return m.Class == trace.Reply || m.Class == trace.Accessed }

// RequestOf returns the request that the message of e is or answers, as of that event. Both fields are [Never] if there is no such
// request. Any cursor of the event's trace will do; it does not move.
func RequestOf(c *trace.Cursor, e *trace.Event) Request {
	switch {
	case !e.Kind.HasMsg():
		return noRequest
	case IsReply(&e.Msg):
		return answeredBy(c, SendOf(e))
	case !IsRequest(&e.Msg):
		return noRequest
	case e.Kind == trace.Recv:
		return Request{Sent: SendOf(e), Arrived: e.N}
	}
	return Request{Sent: SendOf(e), Arrived: Never}
}

// Sent returns the event in which a client sent the request that e is or answers, and reports whether the trace has it.
func Sent(c *trace.Cursor, e *trace.Event) (trace.Event, bool) {
	return eventAt(c, RequestOf(c, e).Sent)
}

// Arrival is like [Sent], but returns the event in which the request reached the server.
func Arrival(c *trace.Cursor, e *trace.Event) (trace.Event, bool) {
	return eventAt(c, RequestOf(c, e).Arrived)
}

func eventAt(c *trace.Cursor, n int) (trace.Event, bool) {
	if n == Never {
		return trace.Event{}, false
	}
	return c.At(n), true
}

// SendOf returns the event that has sent the message of e. The cause of an arrival or a loss is always that event.
func SendOf(e *trace.Event) int {
	if e.Kind == trace.Send {
		return e.N
	}
	return e.Cause
}

// readers keeps each reader's place, so that a trace is read once, and only as far as needed.
var readers Cache[requestReader]

// answeredBy returns the request whose reply is sent in event n.
func answeredBy(c *trace.Cursor, n int) Request {
	pairs := readers.Update(c.Trace(), func(r *requestReader) { r.readThrough(c, n) }).pairs
	i, ok := slices.BinarySearchFunc(pairs, n, func(p pair, n int) int { return cmp.Compare(p.answered, n) })
	if !ok {
		return noRequest
	}
	return pairs[i].request
}
