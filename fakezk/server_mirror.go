package fakezk

import (
	"lockstep/fakezk/zkcore"
	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// This file passes a server's work to its mirror, if it has one. Heartbeats are left out, because they change no znode.

// SetMirror makes a real ZooKeeper repeat what the server executes from now on, and supply its replies. The servers of an
// ensemble must have the same mirror. It is intended for Lockstep's own use.
func (s *Server) SetMirror(m MirrorServer) { s.mirror = m }

func (sess *serverSession) mirrorConn() MirrorConn {
	return MirrorConn{Session: sess.session, Number: sess.conn}
}

// mirrorOpen mirrors the session that a standalone server has just created.
func (s *Server) mirrorOpen(session int64) {
	if s.mirror != nil {
		s.mirror.Open(session, s.core.Zxid())
	}
}

// mirrorConnect mirrors the answer to a connect request, and gives the client the real session's ID.
func (s *Server) mirrorConnect(m *connectReplyMsg) *connectReplyMsg {
	switch {
	case s.mirror == nil:
	case m.reply.Session == 0:
		s.mirror.Reject(m.requestedSession)
	default:
		m.realSession = s.mirror.Connect(MirrorConn{Session: m.reply.Session, Number: m.conn}, s.core.Zxid)
	}
	return m
}

func (s *Server) mirrorDisconnect(sess *serverSession) {
	if s.mirror != nil {
		s.mirror.Disconnect(sess.mirrorConn())
	}
}

func (s *Server) mirrorExpiry(session int64) {
	if s.mirror != nil {
		s.mirror.Expire(session, s.core.Zxid()+1)
	}
}

// mirrorRequest mirrors a request that the server is about to execute by itself.
func (s *Server) mirrorRequest(sess *serverSession, r *requestMsg) {
	if s.mirror != nil && r != ping {
		s.mirror.Execute(sess.mirrorConn(), r.xid, r.req, s.core.Zxid()+1)
	}
}

// mirrorReply returns the body of the reply that the client receives.
func (s *Server) mirrorReply(sess *serverSession, r *requestMsg, hdr wire.Header, body zk.Reply) zk.Reply {
	if s.mirror == nil || r == ping {
		return body
	}
	return s.mirror.Reply(sess.mirrorConn(), hdr, body)
}

// mirrorCommit mirrors a transaction when the leader commits it, which is before any other server applies it.
func (m *Member) mirrorCommit(op *operation, t *zkcore.Txn) {
	switch {
	case m.mirror == nil || !m.isLeader:
	case t.Op == zk.OpCreateSession:
		m.mirror.Open(op.session, t.Zxid)
	case op.expired:
		m.mirror.Expire(op.session, t.Zxid)
	case op.req != nil && t.Err != zk.ErrSessionMoved: // a write from an abandoned connection has no effect
		m.mirror.Execute(MirrorConn{Session: op.session, Number: op.conn}, op.xid, op.req, t.Zxid)
	}
}
