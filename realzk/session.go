package realzk

import (
	"time"

	"lockstep/internal/zookeeper/wire"
	"lockstep/trace"
	"lockstep/zk"
)

// session is the servers' view of a client's session, as far as the tap can infer it.
type session struct {
	world        *World
	id           int64
	ordinal      int // position in order of creation; IDs are not ordered, because they start with a server ID
	password     [16]byte
	node         *clientNode
	conn         *conn // most recent connection
	timeout      time.Duration
	lastActive   time.Time // when the last frame was passed to a server
	lastEvent    int       // number of the trace event for the last frame's arrival, or -1
	lastLate     time.Time // when a frame last arrived after the session could have expired
	forcedExpiry bool      // a forced expiry is in progress
	faultEvent   int       // number of the trace event for the fault that forces the expiry
	ended        bool
	expiryEvent  int  // number of the trace event for the expiry, or -1
	probePending bool // a probe for the expiry is pending
	isAbandoned  bool // the client may never ask a server about the session again
	isProbed     bool // watchForExpiry has started its goroutine, which has not returned
	isRefused    bool // a server has refused to resume the session
	lostClose    bool // a server has received the close request, whose outcome is unknown
}

// attachSession records that a server has opened or resumed a session on a connection.
func (w *World) attachSession(cn *conn, r *wire.ConnectReply) *session {
	s := w.sessions[r.Session]
	if s == nil {
		s = &session{world: w, id: r.Session, ordinal: len(w.sessions), node: cn.node, expiryEvent: -1}
		w.sessions[r.Session] = s
	}
	s.conn, s.password = cn, r.Password
	s.timeout = time.Duration(r.Timeout) * time.Millisecond
	w.timeout = max(w.timeout, s.timeout)
	s.lostClose = false
	s.isAbandoned = false
	s.probePending = false
	s.touch(cn.connectEvent)
	return s
}

// touch renews the session's deadline, because a server has received or is about to receive one of its frames. It does
// nothing if the session has ended. It also does nothing if the server lacks a quorum. Such a server may be a leader that
// renews the session, but the other servers do not learn of the frame.
func (s *session) touch(event int) {
	if s.ended || s.world.lacksQuorum(s.conn.server) {
		return
	}
	if !s.lastActive.IsZero() && s.silentFor(s.timeout-s.world.tick/2) {
		s.lastLate = time.Now()
	}
	s.lastActive, s.lastEvent = time.Now(), event
	s.record(trace.SessionOpen)
}

// record writes the session's state to the trace. The exact expiry time depends on the servers' clocks, so the deadline
// is the latest possible one.
func (s *session) record(state trace.SessionState) {
	info := trace.Session{State: state, Client: s.node.ID, Timeout: int32(s.timeout.Milliseconds())}
	if state == trace.SessionOpen {
		info.Deadline = s.world.rt.Now().Add(s.timing().LatestExpiry())
	}
	id := s.id
	s.world.rt.Change(func(t *trace.Trace) { t.SetSession(id, info) })
}

// close records that the client has closed the session in transaction zxid, which also deleted its ephemeral znodes.
func (s *session) close(zxid int64, cause int) {
	if s.ended {
		return
	}
	s.ended = true
	s.record(trace.SessionEnded)
	s.deleteZnodes(zxid, cause)
}

// deleteZnodes records the deletion of the session's ephemeral znodes.
func (s *session) deleteZnodes(zxid int64, cause int) {
	for _, path := range s.world.tree.OwnedBy(s.id) {
		s.world.tree.Delete(path, zxid, cause)
	}
}

// expire records that the session has expired, by timeout or by force, in transaction zxid (0 if unknown). It returns
// the event number, or -1 if the session had already ended. The caller must have evidence; see expiry.go.
func (s *session) expire(zxid int64) int {
	if s.ended {
		return -1
	}
	s.ended = true
	cause := s.lastEvent
	if s.forcedExpiry {
		cause = s.faultEvent
	}
	leader := s.world.leaderOr(s.conn.server)
	s.expiryEvent = s.world.rt.Add(trace.Event{Kind: trace.Expired, Node: leader, Peer: s.node.ID, Cause: cause, Inferred: true})
	s.record(trace.SessionTimeout)
	for _, dir := range s.observedDirs() {
		s.world.observer.refresh(dir)
	}
	s.deleteZnodes(zxid, s.expiryEvent)
	return s.expiryEvent
}

// timing returns the world's timing with this session's own timeout.
func (s *session) timing() zk.Timing {
	t := s.world.timing()
	t.Timeout = s.timeout
	return t
}
