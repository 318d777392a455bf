package traceindex

import (
	"maps"
	"slices"

	"lockstep/trace"
	"lockstep/trace/fault"
)

// A requestReader pairs the replies of a trace with their requests, in one pass. The zero value is at the start of the trace.
type requestReader struct {
	next       int                      // the first event that has not been read
	unanswered map[connection][]pending // oldest first
	pairs      []pair                   // in the order of their replies; only appended to, so that callers can share it
}

// A connection links a client to a server. A trace does not tell two connections between the same nodes apart.
type connection struct{ client, server trace.Node }

// A pending request has reached its server, and has no reply yet.
type pending struct {
	Request
	op   trace.Op
	path string
}

type pair struct {
	answered int // the event that sends the reply
	request  Request
}

// readThrough reads the events up to and including event n.
func (r *requestReader) readThrough(c *trace.Cursor, n int) {
	if r.unanswered == nil {
		r.unanswered = map[connection][]pending{}
	}
	for ; r.next <= n; r.next++ {
		e := c.At(r.next)
		r.read(&e)
	}
}

func (r *requestReader) read(e *trace.Event) {
	conn := connection{client: e.Peer, server: e.Node} // only the events at a server matter
	switch {
	case e.Kind == trace.Recv && IsRequest(&e.Msg):
		arrived := pending{Sent: e.Cause, Arrived: e.N, op: e.Msg.Op, path: e.Msg.Path}
		r.unanswered[conn] = append(r.unanswered[conn], arrived)
	case e.Kind == trace.Send && IsReply(&e.Msg):
		r.answer(conn, e)
	case endsConnection(e):
		delete(r.unanswered, conn)
	case e.Kind == trace.Fault && e.Fault == fault.Crash:
		maps.DeleteFunc(r.unanswered, func(conn connection, _ []pending) bool { return conn.server == e.Node })
	}
}

// answer pairs a reply with its request, by the rules in request.go.
func (r *requestReader) answer(conn connection, reply *trace.Event) {
	queue := r.unanswered[conn]
	matches := func(p pending) bool { return p.op == reply.Msg.Op && p.path == reply.Msg.Path }
	i := slices.IndexFunc(queue, func(p pending) bool { return matches(p) && p.Arrived == reply.Cause })
	if i < 0 {
		i = slices.IndexFunc(queue, matches)
	}
	if i < 0 {
		return
	}
	r.pairs = append(r.pairs, pair{answered: reply.N, request: queue[i].Request})
	r.unanswered[conn] = slices.Delete(queue, i, i+1)
}

// endsConnection reports whether a server learns in e that a client has closed its connection, or has opened another. The requests
// on the former one get no reply, and must not take the replies to their retries.
func endsConnection(e *trace.Event) bool {
	return e.Kind == trace.Recv && (e.Msg.Class == trace.Hangup || e.Msg.Class == trace.Open)
}
