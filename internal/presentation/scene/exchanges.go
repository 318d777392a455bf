package scene

import (
	"math"

	"lockstep/internal/analysis/hindsight"
	"lockstep/internal/analysis/traceindex"
	"lockstep/trace"
)

// never is the number of an event that does not happen.
const never = math.MaxInt

// An exchange is a ZooKeeper request, Redis command or SQL statement that a client sends to one server, and its reply.
type exchange struct {
	client, server trace.Node
	request, reply trace.Msg

	// The events at which the request is sent and arrives, the reply is sent and arrives, and either is lost.
	sent, arrived, answered, ended, lost int
	// The first event that shows that the server has run the request. On real servers, that can precede the reply.
	proven int

	handledAt   trace.Time // when the server last worked on it
	isLate      bool       // see lateAfter
	isHindered  bool       // the link is faulty when its reply is sent or arrives
	isStale     bool       // a faulty link kept a newer copy of the znode from the server
	modifies    bool       // it changes a key or row
	publishes   bool       // it is a script that deletes its key and announces the release
	subscribers int        // the notifications that it causes
}

// A progress says how far an exchange has come.
type progress int

const (
	unsent progress = iota
	inFlight
	pending
	requestLost
	replyLost
	answered
)

// String describes the progress of an exchange that has been sent, but is not answered.
func (p progress) String() string {
	switch p {
	case inFlight:
		return payloadText.T("outcome.in-flight")
	case requestLost:
		return msg.T("message.lost.request")
	case replyLost:
		return msg.T("message.lost.reply")
	}
	return payloadText.T("outcome.pending")
}

// progressAt returns the progress after n events. A reply that simply arrives a moment later counts from when the request has run, so
// that a call and its result are on one screen.
func (x *exchange) progressAt(n int) progress {
	arrivesPromptly := x.ended != never && !x.isLate && !x.isHindered
	switch {
	case x.sent >= n:
		return unsent
	case x.lost < n && x.answered < n:
		return replyLost
	case x.lost < n:
		return requestLost
	case x.ended < n, x.proven < n && arrivesPromptly:
		return answered
	case x.arrived >= n:
		return inFlight
	}
	return pending
}

// isLateIn reports whether the reply is late, and was sent before the events since a given one. It may then contradict the picture.
func (x *exchange) isLateIn(since int) bool { return x.isLate && x.answered < since }

// isIdleRetry reports whether the exchange is a retry that has changed nothing before event n. A renewal is no retry.
func (x *exchange) isIdleRetry(n int) bool {
	hasModified := x.modifies && x.arrived < n
	return x.request.Again && x.request.Purpose != trace.Renew && !hasModified
}

// changesLock reports whether the server has run the request before event n, and it writes a znode, key or row. A renewal leaves the
// lock as it is.
func (x *exchange) changesLock(n int) bool {
	if min(x.arrived, x.answered) >= n {
		return false
	}
	switch x.request.Op {
	case trace.Create, trace.Delete, trace.Set, trace.Multi:
		return x.reply.Err == ""
	}
	return x.modifies && x.request.Purpose != trace.Renew
}

// exchangeLog collects the exchanges of a run.
type exchangeLog struct {
	all        []*exchange              // in the order of their requests
	running    *exchange                // the latest to arrive
	byEvent    map[int]*exchange        // by the event that sends the request, and by those in which the server works on it
	publishers map[trace.Node]*exchange // the latest on each server

	listed          map[string]bool // the znodes whose children a client requests
	firstSequential *exchange       // the first that creates a sequential znode, or nil
	staleAnswers    []staleAnswer   // of real servers, in order
}

func newExchangeLog() exchangeLog {
	return exchangeLog{byEvent: map[int]*exchange{}, publishers: map[trace.Node]*exchange{}, listed: map[string]bool{}}
}

// note records e, the latest event of c.
func (l *exchangeLog) note(c *trace.Cursor, e *trace.Event) {
	m := &e.Msg
	if e.Kind == trace.Send && m.Class == trace.Notice {
		l.noteNotification(e)
		return
	}
	if x := l.running; x != nil && e.Kind == trace.Expired && e.Node == x.server && e.At == x.handledAt {
		x.modifies = true // the command has found its key expired, and this event holds its changes
	}
	if !e.Kind.HasMsg() || !m.Class.IsLockTraffic() || m.Purpose.AboutWait() {
		return
	}
	switch x := l.byEvent[traceindex.RequestOf(c, e).Sent]; {
	case e.Kind == trace.Send && m.Class == trace.Request:
		x = &exchange{client: e.Node, server: e.Peer, request: *m, sent: e.N, arrived: never, answered: never, ended: never, lost: never}
		x.proven = never
		l.all = append(l.all, x)
		l.byEvent[e.N] = x
		if m.Op == trace.GetChildren {
			l.listed[m.Path] = true
		}
	case x == nil: // a recording can lack the Send event
	case e.Kind == trace.Send:
		l.noteReply(c, x, e)
	case e.Kind == trace.Lost:
		x.lost = e.N
	case m.Class == trace.Request:
		x.arrived = e.N
		l.running = x
		l.noteEffects(x, e)
	default:
		x.ended = e.N
		x.isLate = e.At.Sub(x.handledAt) >= lateAfter
		x.isHindered = x.isHindered || hasFaultyLink(c.State(), x.client, x.server)
	}
}

// noteReply records that a server answers x in e, the latest event of c.
func (l *exchangeLog) noteReply(c *trace.Cursor, x *exchange, e *trace.Event) {
	x.reply = e.Msg
	x.answered = e.N
	x.proven = min(x.proven, hindsight.ProvenAt(c.Trace(), e.N))
	x.isHindered = hasFaultyLink(c.State(), x.client, x.server)
	if l.firstSequential == nil && x.request.Append && x.reply.Err == "" {
		l.firstSequential = x
	}
	l.noteEffects(x, e)
	l.noteStaleness(c, x, e)
}

// noteEffects records what the server does for x in event e.
func (l *exchangeLog) noteEffects(x *exchange, e *trace.Event) {
	l.byEvent[e.N] = x
	x.handledAt = e.At
	for key := range trace.ChangesOf[*trace.KeyChange](e.Changes) {
		x.modifies = true
		if x.request.Purpose == trace.FreeAndPublish && key.New.Kind == trace.NoKey {
			x.publishes = true
			l.publishers[x.server] = x
		}
	}
}

// noteNotification credits a notification to the request that has caused it. A real Redis server does not reveal that, so the
// latest release gets the credit.
func (l *exchangeLog) noteNotification(e *trace.Event) {
	if x := l.byEvent[e.Cause]; x != nil {
		x.subscribers++
		x.proven = min(x.proven, e.N)
	} else if x := l.publishers[e.Node]; x != nil {
		x.subscribers++
	}
}
