package fakezk

import (
	"lockstep/fakezk/zkcore"
	"lockstep/sim"
	"lockstep/trace"
)

// A serverSession holds the session state that the core does not track.
type serverSession struct {
	session   int64
	client    trace.Node // node that opened or last resumed the session
	connected bool
	conn      int   // connection number, chosen by the client
	timeout   int32 // negotiated session timeout, in milliseconds
	lastEvent int   // the trace event that an expiry names as its cause: normally, the client's last message
}

// handleConnect opens a new session or resumes an existing one. A reply with session ID 0 means that the session cannot
// be resumed.
func (s *Server) handleConnect(p sim.Handle, from trace.Node, m *connectMsg) {
	reply, result := s.core.Connect(now(p), &m.req)
	if result.Kick {
		s.closeOldConn(p, m.req.Session, from)
	}
	if result.Status == zkcore.Refused {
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

// receive notes that a request has arrived, and returns its session. It returns nil if the client is not connected.
func (s *Server) receive(p sim.Handle, from trace.Node, m *requestMsg) *serverSession {
	sess := s.connectedSession(from)
	if sess == nil {
		return nil
	}
	sess.lastEvent = p.Cause()
	s.requester = from
	s.mirrorRequest(sess, m)
	return sess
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
