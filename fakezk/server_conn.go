package fakezk

import (
	"lockstep/fakezk/zkcore"
	"lockstep/internal/zookeeper/wire"
	"lockstep/sim"
	"lockstep/trace"
	"lockstep/zk"
)

// A serverSession holds the session state that the core does not track.
type serverSession struct {
	session   int64
	client    trace.Node // node that opened or last resumed the session
	connected bool
	conn      int   // connection number, chosen by the client
	timeout   int32 // negotiated session timeout, in milliseconds
	lastEvent int   // number of the trace event for the last message received from the client
}

// handleConnect opens a new session or resumes an existing one. A reply with session ID 0 means that the session cannot
// be resumed.
func (s *Server) handleConnect(p sim.Handle, from trace.Node, m *connectMsg) {
	reply, verdict := s.core.Connect(now(p), &m.req)
	if verdict.Kick {
		s.closeOldConn(p, m.req.Session, from)
	}
	if verdict.Outcome == zkcore.Refused {
		p.Hangup(from, m.conn)
		return
	}
	if reply.Session != 0 {
		sess := s.sessions[reply.Session]
		if sess == nil {
			sess = &serverSession{session: reply.Session}
			s.sessions[reply.Session] = sess
			s.mirrorOpen(reply.Session)
		}
		sess.client, sess.conn, sess.timeout, sess.lastEvent = from, m.conn, reply.Timeout, p.Cause()
		s.connect(sess)
		if p.Trace().Kept() {
			observer{s}.SessionMoved(reply.Session, s.core.Deadline(reply.Session))
		}
	}
	p.Send(from, s.mirrorConnect(&connectReplyMsg{conn: m.conn, requestedSession: m.req.Session, reply: reply}))
	if reply.Session == 0 {
		p.Hangup(from, m.conn)
	}
	s.scheduleExpiry(p)
}

// closeOldConn closes a session's previous connection when the session is resumed by newClient. If that connection
// belonged to the same client, the client has already abandoned it and needs no Hangup.
func (s *Server) closeOldConn(p sim.Handle, session int64, newClient trace.Node) {
	sess := s.sessions[session]
	if sess == nil || !sess.connected {
		return
	}
	s.disconnect(sess)
	if sess.client != newClient {
		p.Hangup(sess.client, sess.conn)
	}
}

// Connections returns the connections to clients, sorted by node.
func (s *Server) Connections() []sim.Connection {
	var all []sim.Connection
	for n, sess := range s.conns {
		if sess != nil {
			all = append(all, sim.Connection{Peer: trace.Node(n), Conn: sess.conn})
		}
	}
	return all
}

// connectedSession returns the session on the client's connection, or nil if it is not connected.
func (s *Server) connectedSession(client trace.Node) *serverSession {
	if int(client) < len(s.conns) {
		return s.conns[client]
	}
	return nil
}

// connect marks a session as connected. A node has at most one connection, so any other session of the same client is
// disconnected.
func (s *Server) connect(sess *serverSession) {
	if old := s.connectedSession(sess.client); old != nil && old != sess {
		s.core.Disconnect(old.session)
		s.disconnect(old)
	}
	for int(sess.client) >= len(s.conns) {
		s.conns = append(s.conns, nil)
	}
	s.conns[sess.client] = sess
	sess.connected = true
}

// disconnect marks a session as disconnected. The session stays open until it expires or is closed.
func (s *Server) disconnect(sess *serverSession) {
	s.mirrorDisconnect(sess)
	s.conns[sess.client] = nil
	sess.connected = false
}

// makeReply returns the reply message for a request, reusing storage where possible.
func (s *Server) makeReply(m *requestMsg, hdr wire.Header, body zk.Reply) *replyMsg {
	if m == ping {
		if s.lastPong == nil || s.lastPong.hdr != hdr {
			s.lastPong = &replyMsg{req: m.req, hdr: hdr, body: body}
		}
		return s.lastPong
	}
	if children, ok := body.(*wire.ChildrenReply); ok && s.childOrder != nil && s.mirror == nil { // a real server chooses its own order
		body = s.reorder(*children)
	}
	reply := m.reply
	if reply == nil {
		return &replyMsg{req: m.req, hdr: hdr, body: body}
	}
	reply.req, reply.hdr, reply.body = m.req, hdr, body
	if _, ok := body.(*wire.ChildrenReply); ok {
		reply.listing = s.core.Listing()
	}
	return reply
}
