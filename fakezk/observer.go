package fakezk

import (
	"lockstep/fakezk/zkcore"
	"lockstep/internal/zookeeper/zktrace"
	"lockstep/trace"
)

// observer records the changes of a server's core in the trace.
type observer struct{ server *Server }

func (o observer) trace() *trace.Trace { return o.server.handle.Trace() }

func (o observer) ZnodeChanged(z *zkcore.Znode) {
	zktrace.Znode(o.trace(), o.server.handle.Node(), o.server.requester, z)
}

func (o observer) ZnodeDeleted(path string) {
	o.trace().SetZnode(o.server.handle.Node(), path, trace.Znode{})
}

func (o observer) WatchArmed(session int64, path string, kind zkcore.WatchKind, mode zkcore.WatchMode) {
	zktrace.AddWatch(o.trace(), o.server.handle.Node(), session, path, kind, mode)
}

func (o observer) WatchGone(session int64, path string, kind zkcore.WatchKind) {
	zktrace.RemoveWatch(o.trace(), o.server.handle.Node(), session, path, kind)
}

func (o observer) SessionOpened(session int64, timeout int32, deadline int64) {}

func (o observer) SessionMoved(session int64, deadline int64) {
	o.recordSession(session, trace.SessionOpen, deadline)
}

func (o observer) SessionEnded(session int64, expired bool) {
	state := trace.SessionEnded
	if expired {
		state = trace.SessionTimeout
	}
	o.recordSession(session, state, 0)
}

func (o observer) recordSession(id int64, state trace.SessionState, deadline int64) {
	sess := o.server.sessions[id]
	if sess == nil {
		return // sessions opened by adminSession have no client and are not recorded
	}
	o.trace().SetSession(id, trace.Session{State: state, Client: sess.client,
		Timeout: sess.timeout, Deadline: trace.Time(deadline) * 1e6})
}
