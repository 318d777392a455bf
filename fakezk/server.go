package fakezk

import (
	"maps"
	"slices"

	"lockstep/fakezk/zkcore"
	"lockstep/sim"
	"lockstep/trace"
	"lockstep/zk"
)

// A Server is a [sim.Node] that simulates a standalone ZooKeeper server.
//
// A [zkcore.Core] holds the znodes, sessions and watches, and decides the result of each request. The Server adds what
// the core leaves out: connections to clients (server_conn.go), messages (server_send.go) and timers (server_expiry.go).
type Server struct {
	core     *zkcore.Core
	sessions map[int64]*serverSession // open sessions, by session ID
	conns    []*serverSession         // session on each client's connection, indexed by node; nil if it is not connected
	expiryAt int64                    // due time of the expiry timer, in milliseconds; 0 if none is set

	handle    sim.Handle // for the current step
	requester trace.Node // the client to which the trace attributes the core's changes, or trace.NoNode

	sender // server_send.go
}

// NewServer returns a server in the state of a fresh installation.
func NewServer(o zkcore.Options) *Server {
	return &Server{core: zkcore.New(o), sessions: map[int64]*serverSession{}}
}

// Start starts the server. After a crash, the znodes and sessions survive, as they would on disk, but connections are
// lost and every session's timeout is reset.
func (s *Server) Start(p sim.Handle) {
	s.beginStep(p)
	for _, session := range slices.Sorted(maps.Keys(s.sessions)) {
		sess := s.sessions[session]
		if sess.connected {
			s.core.Disconnect(session)
			s.disconnect(sess)
		}
		s.core.Touch(now(p), session)
	}
	s.expiryAt = 0
	p.After(sweepInterval, sim.Timer{Kind: timerSweep}, true)
	s.scheduleExpiry(p)
}

// Recv handles a message from a client.
func (s *Server) Recv(p sim.Handle, from trace.Node, m sim.Message) {
	s.beginStep(p)
	switch m := m.(type) {
	case *requestMsg:
		s.handleRequest(p, from, m)
	case *connectMsg:
		s.handleConnect(p, from, m)
	case sim.Hangup:
		if sess := s.connectedSession(from); sess != nil {
			s.core.Disconnect(sess.session)
			s.disconnect(sess)
		}
	}
}

// handleRequest executes a request in the core, and then replies or closes the connection as the core directs. Most
// requests get [zkcore.Keep]: a reply on a connection that stays open.
func (s *Server) handleRequest(p sim.Handle, from trace.Node, m *requestMsg) {
	sess := s.receive(p, from, m)
	if sess == nil {
		return // the connection is already closed
	}
	hdr, body, next := s.core.Request(now(p), sess.session, m.xid, m.req, s)
	switch next {
	case zkcore.Keep, zkcore.Close:
		s.sendReply(sess, m, hdr, body)
	case zkcore.Greet:
		p.Send(from, &connectReplyMsg{conn: sess.conn, requestedSession: sess.session, reply: s.core.Greeting(sess.session)})
	}
	if next == zkcore.Close || next == zkcore.Drop {
		s.core.Disconnect(sess.session)
		s.disconnect(sess)
		if m.req.Op() == zk.OpCloseSession {
			delete(s.sessions, sess.session)
		}
		p.Hangup(from, sess.conn)
	}
}

// Event sends a watch event to a session's client, if it is connected. It implements [zkcore.Sink].
func (s *Server) Event(session int64, e zk.Event) {
	if sess := s.sessions[session]; sess != nil && sess.connected {
		s.sendEvent(sess, e)
	}
}

// now returns the server's monotonic clock, in milliseconds.
func now(p sim.Handle) int64 { return p.Now().Milliseconds() }

// beginStep binds the server to the current step. If the trace keeps events, it also registers an observer that records
// the core's changes.
func (s *Server) beginStep(p sim.Handle) {
	s.handle = p
	if p.Trace().Kept() {
		s.core.SetObserver(observer{s})
	}
}
