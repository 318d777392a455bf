package fakezk

import (
	"maps"
	"slices"
	"time"

	"lockstep/fakezk/zkcore"
	"lockstep/sim"
	"lockstep/trace"
	"lockstep/zk"
)

// sweepInterval is the interval at which a server deletes empty container znodes and expired TTL znodes.
const sweepInterval = zkcore.SweepInterval * time.Millisecond

// Server timer kinds.
const (
	timerExpiry int32 = iota
	timerSweep
)

// A Server is a [sim.Node] that simulates a standalone ZooKeeper server.
//
// A [zkcore.Core] holds the znodes, sessions and watches, and decides the result of each request. The Server adds what
// the core leaves out: connections to clients, message delivery and timers.
type Server struct {
	core     *zkcore.Core
	sessions map[int64]*serverSession // open sessions, by session ID
	conns    []*serverSession         // session on each client's connection, indexed by node; nil if it is not connected
	expiryAt int64                    // due time of the expiry timer, in milliseconds; 0 if none is set
	place    sim.Handle               // handle for the current step

	// The other fields are bookkeeping, which a first reading can skip.
	lastEventMsg  *eventMsg    // last watch event sent, reused when several sessions receive it
	lastPong      *replyMsg    // last ping reply sent, reused while its header is unchanged
	forcingExpiry bool         // the current step is an injected session expiry
	requester     trace.Node   // client whose request was executed last, or trace.NoNode
	childOrder    []int        // see OrderChildren; nil for the order of the core
	mirror        MirrorServer // repeats each request on a real server, to confirm a run; usually nil
}

// NewServer returns a server in the state of a fresh installation.
func NewServer(o zkcore.Options) *Server {
	return &Server{core: zkcore.New(o), sessions: map[int64]*serverSession{}}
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
	sess := s.connectedSession(from)
	if sess == nil {
		return // the connection is already closed
	}
	sess.lastEvent, s.requester = p.Cause(), from
	s.mirrorRequest(sess, m)
	hdr, body, next := s.core.Request(now(p), sess.session, m.xid, m.req, s)
	switch next {
	case zkcore.Keep, zkcore.Close:
		p.Send(from, s.makeReply(m, hdr, s.mirrorReply(sess, m, hdr, body)))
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
	sess := s.sessions[session]
	if sess == nil || !sess.connected {
		return
	}
	if s.mirror != nil {
		s.mirror.Notify(sess.mirrorConn(), e)
	}
	if s.lastEventMsg == nil || s.lastEventMsg.event != e {
		s.lastEventMsg = &eventMsg{e}
	}
	s.place.Send(sess.client, s.lastEventMsg)
}

// Fire handles the timers that expire sessions and sweep znodes.
func (s *Server) Fire(p sim.Handle, t sim.Timer) {
	s.beginStep(p)
	switch t.Kind {
	case timerExpiry:
		if t.Arg == s.expiryAt {
			s.expiryAt = 0
		}
		s.expire(p)
		s.scheduleExpiry(p)
	case timerSweep:
		for _, txn := range s.core.Sweep(now(p)) {
			recordSweep(p, txn.Path)
			s.core.Apply(txn, s, false)
		}
		p.After(sweepInterval, t, true)
	}
}

// scheduleExpiry sets a timer for the earliest session deadline, unless one is already set for that time or earlier. It
// need not be called after a request, because activity only postpones deadlines.
func (s *Server) scheduleExpiry(p sim.Handle) {
	next, ok := s.core.NextExpiry()
	if !ok || s.expiryAt != 0 && s.expiryAt <= next {
		return
	}
	s.expiryAt = next
	p.After(time.Duration(next)*time.Millisecond-p.Now().Sub(0), sim.Timer{Kind: timerExpiry, Arg: next}, true)
}

// expire ends the sessions that have timed out.
func (s *Server) expire(p sim.Handle) {
	for _, session := range s.core.Expire(now(p), s) {
		s.removeSession(p, session)
	}
}

// Expiring implements [zkcore.Sink]. It records a session's expiry in the trace, ahead of the watch events that the
// expiry triggers. Unless the expiry was injected, the recorded cause is the last message received from the client.
func (s *Server) Expiring(session int64) {
	sess := s.sessions[session]
	if s.mirror != nil {
		s.mirror.Expire(session, s.core.Zxid()+1)
	}
	if !s.forcingExpiry {
		s.place.SetCause(sess.lastEvent)
	}
	s.place.Event(trace.Event{Kind: trace.Expired, Peer: sess.client})
	observer{s}.SessionEnded(session, true) // attach the state change to the Expired event, not to a later Send event
}

// removeSession discards a session that has ended, and closes its connection.
func (s *Server) removeSession(p sim.Handle, session int64) {
	sess := s.sessions[session]
	if sess.connected {
		s.disconnect(sess)
		p.Hangup(sess.client, sess.conn)
	}
	delete(s.sessions, session)
}

// Start starts the server. After a crash, the znodes and sessions survive, as they would on disk, but connections are
// lost and every session's timeout is reset.
func (s *Server) Start(p sim.Handle) {
	s.beginStep(p)
	for _, session := range slices.Sorted(maps.Keys(s.sessions)) {
		sess := s.sessions[session]
		if sess.connected {
			s.core.Disconnect(session)
			s.mirrorDisconnect(sess)
			sess.connected = false
		}
		s.core.Touch(now(p), session)
	}
	s.conns = nil
	s.expiryAt = 0
	p.After(sweepInterval, sim.Timer{Kind: timerSweep}, true)
	s.scheduleExpiry(p)
}

// now returns the server's monotonic clock, in milliseconds.
func now(p sim.Handle) int64 { return p.Now().Milliseconds() }

// beginStep binds the server to the current step. If the trace keeps events, it also registers an observer that records
// the core's changes.
func (s *Server) beginStep(p sim.Handle) {
	s.place = p
	if p.Trace().Kept() {
		s.core.SetObserver(observer{s})
	}
}

// Leads returns true, because a standalone server orders all writes itself.
func (s *Server) Leads() bool { return true }

// recordSweep records in the trace that the server is deleting a container or TTL znode.
func recordSweep(p sim.Handle, path string) {
	p.Event(trace.Event{Kind: trace.Work, Peer: trace.NoNode, Work: trace.WorkInfo{Kind: trace.ZnodeReaped, Path: path}})
}

// Core returns the server's state machine. The caller must not modify it.
func (s *Server) Core() *zkcore.Core { return s.core }

// ZnodeCount returns the number of znodes, which the simulator uses to detect runaway loops.
func (s *Server) ZnodeCount() int {
	if s.core == nil {
		return 0
	}
	return s.core.ZnodeCount()
}
