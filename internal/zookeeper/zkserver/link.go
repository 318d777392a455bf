package zkserver

import (
	"slices"
	"time"

	"lockstep/internal/realio/netfault"
	"lockstep/trace"
)

// allSessions is the session ID that stands for every session, including future ones.
const allSessions int64 = 0

// updateLink applies update to a session's link, and deletes the entry if no fault remains.
func (s *Server) updateLink(session int64, update func(l *netfault.Link)) {
	l := s.links[session]
	update(&l)
	s.links[session] = l
	if l == (netfault.Link{}) {
		delete(s.links, session)
	}
}

// link returns the partition and delay in effect for a session, including those that apply to all sessions. It omits
// pending drops.
func (s *Server) link(session int64) netfault.Link {
	specific, global := s.links[session], s.links[allSessions]
	return netfault.Link{Cut: specific.Cut || global.Cut, Delay: max(specific.Delay, global.Delay)}
}

// A delayQueue holds, in order, the messages that a fault has delayed in one direction of a connection.
type delayQueue struct {
	messages netfault.Queue[heldMessage]
	bytes    int
}

type heldMessage struct {
	data    []byte       // nil marks the end of the connection
	arrival *trace.Event // event to record on delivery, or nil
}

// hold queues data if the connection is manual, the link has a fault or earlier messages are still queued. It reports
// whether it did so.
func (c *conn) hold(q *delayQueue, data []byte, arrival *trace.Event) bool {
	if c.manual != nil {
		c.manual.held = append(c.manual.held, heldMessage{slices.Clone(data), arrival})
		return true
	}
	l := c.server.link(c.session)
	if l == (netfault.Link{}) && len(q.messages) == 0 {
		return false
	}
	q.bytes += len(data)
	q.messages.Push(l, heldMessage{slices.Clone(data), arrival})
	if q.bytes > maxBacklog {
		c.abortOnOverflow()
	}
	c.scheduleDelivery()
	return true
}

// scheduleDelivery sets the timer for the next queued message that will become due.
func (c *conn) scheduleDelivery() {
	l := c.server.link(c.session)
	switch next := netfault.Earliest(c.in.messages.Due(l), c.out.messages.Due(l)); {
	case c.closed || next.IsZero():
	case c.timer == nil:
		c.timer = time.AfterFunc(time.Until(next), c.deliverDue)
	default:
		c.timer.Reset(time.Until(next))
	}
}

// deliverDue delivers the queued messages that are due.
func (c *conn) deliverDue() {
	c.server.do(func() {
		for !c.closed {
			if data, ok := c.popDue(&c.in); ok {
				c.dispatch(data)
			} else if data, ok = c.popDue(&c.out); !ok {
				break
			} else if data == nil {
				c.closeAfterFlush()
			} else {
				c.buf = append(c.buf, data...)
				c.server.dirty = append(c.server.dirty, &c.outbox)
			}
		}
		c.scheduleDelivery()
	})
}

// popDue removes and returns the first message in q if it is due.
func (c *conn) popDue(q *delayQueue) (data []byte, ok bool) {
	if !q.messages.Ready(c.server.link(c.session)) {
		return nil, false
	}
	m := q.messages.Pop()
	c.server.recorder.queueDelivery(m.arrival)
	q.bytes -= len(m.data)
	return m.data, true
}
