package realzk

import (
	"lockstep/internal/zookeeper/wire"
	"lockstep/trace"
)

// Quiet reports whether the run has settled: no request, reply or watch event is in flight, every process is blocked or
// finished, no client that can reach a server is still connecting, and every watch is set on the latest state. Pings do
// not count. Nor do messages held by a partition or a pause, because they arrive only when the fault is cleared.
//
// To avoid reporting true prematurely, Quiet requires that no acknowledged write has an outstanding watch event, no
// event or reply is between a server and a task, and no task is about to run.
func (svc service) Quiet() bool {
	for _, m := range svc.clientNodes {
		if !m.quiet() {
			return false
		}
	}
	for _, cn := range svc.conns {
		if cn.awaitsReply() || cn.eventDue() {
			return false
		}
	}
	return !svc.observer.anyStale() && !svc.leader.isSearching
}

// quiet reports whether the client can do nothing until another node acts or a fault is cleared.
func (m *clientNode) quiet() bool {
	p := m.Process
	if p == nil || m.Life != trace.Alive {
		return true
	}
	if p.Runnable() {
		return false
	}
	if m.isolated() {
		return true
	}
	c := m.client
	if p.Calls > 0 || len(c.heldTasks) > 0 {
		return false
	}
	if !c.ready && !c.ended() {
		return false // it will reconnect and receive the events that it missed
	}
	cn := c.conn
	if cn == nil || !cn.clientOpen || !cn.established || cn.link().Cut {
		return true
	}
	if !cn.clientEnd.idle {
		return false // the library is still handling a frame
	}
	for _, m := range cn.down {
		if m.Value.msg.Class.IsLockTraffic() {
			return false
		}
	}
	return true
}

// awaitsReply reports whether the connection has an outstanding request, either at the server or on its way there.
// Pings and requests held by a partition do not count.
func (cn *conn) awaitsReply() bool {
	if !cn.link().Cut {
		for _, m := range cn.up {
			if m.Value.request != nil && m.Value.request.Xid != wire.XidPing {
				return true
			}
		}
	}
	return cn.serverOpen && len(cn.pending) > 0
}

// eventDue reports whether the server still owes this connection a watch event, because a watched znode is known to
// have changed, or may owe one for a persistent watch.
func (cn *conn) eventDue() bool {
	for key, zxid := range cn.watches.Active() {
		if key.Kind <= trace.ChildWatch && !cn.client.watchesPersistently(key.Path) && cn.world.tree.ChangedSince(key, zxid) {
			return true
		}
	}
	return cn.lastZxid < cn.awaitedZxid && cn.responsive()
}
