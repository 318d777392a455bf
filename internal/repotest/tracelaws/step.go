package tracelaws

import (
	"iter"
	"slices"

	"lockstep/trace"
)

// A step is an event with the context that the rules share.
type step struct {
	*trace.Event
	trace *trace.Trace
	state *trace.State // after the event
	// request is the request that a server answers in this event, or nil.
	request *request
	// endsInstant is set for the last event at its time. A simulated server spreads the effects of one transaction over
	// several events of an instant.
	endsInstant bool
}

// A request is a message from a client that has arrived at a server.
type request struct {
	trace.Msg
	arrival int   // number of the event
	session int64 // the client's session when it sent the message, or 0
}

// steps yields the events of a trace. A step is valid until the next one.
func steps(t *trace.Trace) iter.Seq[*step] {
	return func(yield func(*step) bool) {
		requests := &requestLog{senders: map[int]int64{}, unanswered: map[link][]*request{}}
		c := t.Cursor()
		for e, ok := c.Next(); ok; e, ok = c.Next() {
			s := &step{Event: e, trace: t, state: c.State()}
			s.endsInstant = c.N() == t.Len() || c.At(c.N()).At != e.At
			s.request = requests.update(s)
			if !yield(s) {
				return
			}
		}
	}
}

func (s *step) name(n trace.Node) string { return s.trace.Name(n) }

// receives reports whether a message of the class arrives in this event.
func (s *step) receives(class trace.Class) bool { return s.Kind == trace.Recv && s.Msg.Class == class }

// succeeds reports whether a server reports in this event that it has carried out one of the operations.
func (s *step) succeeds(ops ...trace.Op) bool {
	return s.request != nil && s.Msg.Err == "" && slices.Contains(ops, s.Msg.Op)
}

// acknowledgesWrite reports whether a server reports a committed write in this event. A multi request is not one, because
// it may consist of reads.
func (s *step) acknowledgesWrite() bool {
	return s.succeeds(trace.Create, trace.Delete, trace.Set, trace.SetACL)
}

// sharesTree reports whether the trace shows one tree for several servers. That is so for a real ensemble, whose traffic
// reveals neither the servers' roles nor which of them have applied a transaction.
func (s *step) sharesTree() bool {
	servers := 0
	for _, n := range s.trace.Nodes {
		if n.Role == trace.Server {
			servers++
		}
	}
	return servers > 1 && len(s.state.ServerRoles) == 0
}

// A link is the connection of a client to a server.
type link struct{ client, server trace.Node }

// A requestLog matches replies to requests.
type requestLog struct {
	senders    map[int]int64 // session of each request in flight, by the number of its Send event
	unanswered map[link][]*request
}

// replyClasses maps each class of request to the class of its reply. The laws do not concern heartbeats.
var replyClasses = map[trace.Class]trace.Class{
	trace.Request: trace.Reply,
	trace.Open:    trace.Opened,
	trace.Close:   trace.Closed,
	trace.Upkeep:  trace.UpkeepDone,
}

// update records an event, and returns the request that it answers, or nil.
func (l *requestLog) update(s *step) *request {
	_, isRequest := replyClasses[s.Msg.Class]
	switch {
	case s.Kind == trace.Send && isRequest:
		l.senders[s.N] = s.state.Procs[s.Node].Session
	case s.Kind == trace.Recv && isRequest:
		from := link{s.Peer, s.Node}
		if s.Msg.Class == trace.Open {
			delete(l.unanswered, from) // they belong to an earlier connection
		}
		l.unanswered[from] = append(l.unanswered[from], &request{s.Msg, s.N, l.senders[s.Cause]})
		delete(l.senders, s.Cause)
	case s.Kind == trace.Send:
		return l.answer(s)
	}
	return nil
}

// answer removes and returns the oldest request that the message of s can answer. A server answers in order, and the cause
// of a reply may be a commit instead of the request.
func (l *requestLog) answer(s *step) *request {
	to := link{s.Peer, s.Node}
	i := slices.IndexFunc(l.unanswered[to], func(r *request) bool {
		return replyClasses[r.Class] == s.Msg.Class && r.Op == s.Msg.Op && r.Path == s.Msg.Path
	})
	if i < 0 {
		return nil
	}
	r := l.unanswered[to][i]
	l.unanswered[to] = slices.Delete(l.unanswered[to], i, i+1)
	return r
}
