package scene

import (
	"math"

	"lockstep/internal/analysis/pairing"
	"lockstep/trace"
)

// never is the number of an event that does not happen.
const never = math.MaxInt

// An exchange is a Redis command or SQL statement that a client sends to one server, and its reply.
type exchange struct {
	client, server trace.Node
	request, reply trace.Msg

	// The events at which the request is sent and arrives, the reply is sent and arrives, and either is lost.
	sent, arrived, answered, ended, lost int

	handledAt   trace.Time // when the server last worked on it
	isLate      bool       // see lateAfter
	modifies    bool       // it changes a key or row
	publishes   bool       // it is a script that deletes its key and announces the release
	subscribers int        // the notifications that it causes
}

// happensIn reports whether one of the exchange's events is in [from, to).
func (x *exchange) happensIn(from, to int) bool {
	for _, n := range []int{x.sent, x.arrived, x.answered, x.ended, x.lost} {
		if from <= n && n < to {
			return true
		}
	}
	return false
}

// isIdleRetry reports whether the exchange is a retry that has changed nothing before event n. A renewal is no retry.
func (x *exchange) isIdleRetry(n int) bool {
	hasModified := x.modifies && x.arrived < n
	return x.request.Again && x.request.Aim != trace.Renew && !hasModified
}

// exchangeLog collects the exchanges of a run.
type exchangeLog struct {
	all        []*exchange              // in the order of their requests
	running    *exchange                // the latest to arrive
	byEvent    map[int]*exchange        // by the event that sends the request, and by those in which the server works on it
	publishers map[trace.Node]*exchange // the latest on each server
}

func newExchangeLog() exchangeLog {
	return exchangeLog{byEvent: map[int]*exchange{}, publishers: map[trace.Node]*exchange{}}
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
	if !m.IsCommand() || !m.Class.IsLockTraffic() || m.Aim.AboutWait() {
		return
	}
	switch x := l.byEvent[pairing.RequestOf(c, e).Sent]; {
	case e.Kind == trace.Send && m.Class == trace.Request:
		x = &exchange{client: e.Node, server: e.Peer, request: *m, sent: e.N, arrived: never, answered: never, ended: never, lost: never}
		l.all = append(l.all, x)
		l.byEvent[e.N] = x
	case x == nil: // a recording can lack the Send event
	case e.Kind == trace.Send:
		x.reply = *m
		x.answered = e.N
		l.noteEffects(x, e)
	case e.Kind == trace.Lost:
		x.lost = e.N
	case m.Class == trace.Request:
		x.arrived = e.N
		l.running = x
		l.noteEffects(x, e)
	default:
		x.ended = e.N
		x.isLate = e.At.Sub(x.handledAt) >= lateAfter
	}
}

// noteEffects records what the server does for x in event e.
func (l *exchangeLog) noteEffects(x *exchange, e *trace.Event) {
	l.byEvent[e.N] = x
	x.handledAt = e.At
	for _, change := range e.Changes {
		key, ok := change.(*trace.KeyChange)
		if !ok {
			continue
		}
		x.modifies = true
		if x.request.Aim == trace.FreeAndPublish && key.New.Kind == trace.NoKey {
			x.publishes = true
			l.publishers[x.server] = x
		}
	}
}

// noteNotification counts a published message. A real server does not reveal its cause, so the latest release gets the credit.
func (l *exchangeLog) noteNotification(e *trace.Event) {
	if x := l.byEvent[e.Cause]; x != nil {
		x.subscribers++
	} else if x := l.publishers[e.Node]; x != nil {
		x.subscribers++
	}
}
