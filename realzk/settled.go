package realzk

import (
	"lockstep/trace"
	"lockstep/zk"
)

// Quiet reports whether nothing of the lock's own traffic is under way, every process
// waits or is at an end, nobody who can reach a server is still looking for one, and every
// waiter's watch is armed on the newest state. What a cut link or a paused process holds back
// does not count: it comes only when somebody mends it.Value.
//
// It never reports true too early: no write that was answered has an event still to come,
// no event or reply is between a server and a task, and no task is about to run.
func (w service) Quiet() bool {
	for _, m := range w.members {
		if !m.quiet() {
			return false
		}
	}
	for _, x := range w.conns {
		if x.owes() || x.eventDue() {
			return false
		}
	}
	return !w.observer.anyStale()
}

// quiet reports whether a process waits for others, or for nothing any more.
func (m *member) quiet() bool {
	p := m.Process
	if p == nil || m.Life != trace.Alive {
		return true
	}
	if p.Runnable() {
		return false
	}
	if m.cutOff() {
		return true
	}
	c := m.client
	if p.Calls > 0 || len(c.held) > 0 {
		return false
	}
	if !c.primed && !c.over() {
		return false // it will connect, and then learn what it has missed
	}
	x := c.conn
	if x == nil || !x.nearOpen || !x.opened || x.link().Cut {
		return true
	}
	if !x.read.idle {
		return false // the library is at work on something that it has read
	}
	for _, it := range x.down {
		if it.Value.msg.Class.Own() {
			return false
		}
	}
	return true
}

// owes reports whether a request is on its way to the server, or an answer is to come.
func (x *conn) owes() bool {
	if !x.link().Cut {
		for _, it := range x.up {
			if it.Value.ask != nil && it.Value.ask.Xid != zk.XidPing {
				return true
			}
		}
	}
	return x.farOpen && len(x.unanswered) > 0
}

// eventDue reports whether the server has seen a change, or will, of which it has to tell
// one of the watches that it holds for the connection.
func (x *conn) eventDue() bool {
	for key, zxid := range x.watches.Armed() {
		if x.w.tree.Newer(key, zxid) {
			return true
		}
	}
	return false
}
