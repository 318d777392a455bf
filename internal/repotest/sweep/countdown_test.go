package sweep

import (
	"time"

	"lockstep/trace"
)

// timeLeft returns what is left of an open session's timeout. It runs from the last change of the deadline, or from a later message
// that has left the deadline on the same tick.
func (m moment) timeLeft(id int64) time.Duration {
	versions := m.sessions.upTo(id, m.n)
	latest := versions[len(versions)-1]
	session, timeout := latest.value, time.Duration(latest.value.Timeout)*time.Millisecond
	start := &m.events[latest.event]
	restarts := func(e *trace.Event) bool {
		isHeard := e.Kind == trace.Recv && e.Peer == session.Client && m.isServer(e.Node)
		isEnd := e.Msg.Class == trace.Hangup || e.Msg.Class == trace.Close
		opensAnother := e.Msg.Class == trace.Open && e.Msg.New
		if !isHeard || isEnd || opensAnother {
			return false
		}
		used := m.procs.at(session.Client, e.N).Session
		return (used == id || used == 0) && e.At.Add(timeout) < session.Deadline
	}
	if later := m.last(latest.event, m.n, restarts); later != nil {
		start = later
	}
	return max(0, min(start.At.Add(timeout), session.Deadline).Sub(m.now()))
}

// showsCountdown checks the argument "time" against a session's timeout. A message without one says that the timeout has passed.
func (c claim) showsCountdown(session int64) bool {
	if c.arg("time") == "" {
		return c.m.timeLeft(session) == 0
	}
	return c.lasts("time", c.m.timeLeft(session))
}

// countsDownOwner checks the countdown of a session of "who" that owns a znode.
func countsDownOwner(c claim) bool {
	return c.m.has(c.node("who"), func(e entry) bool { return e.session != 0 && c.showsCountdown(e.session) })
}
