package realzk

import (
	"errors"
	"slices"
	"time"

	"lockstep/internal/zkclient"
	"lockstep/trace"
	"lockstep/zk"
)

// session is the servers' view of a client's session, as far as the tap can infer it.
type session struct {
	world        *World
	id           int64
	ordinal      int // position in order of creation; IDs are not ordered, because they start with a server ID
	password     [16]byte
	member       *member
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
}

// attachSession records that a server has opened or resumed a session on a connection.
func (w *World) attachSession(cn *conn, r *zk.ConnectReply) *session {
	s := w.sessions[r.Session]
	if s == nil {
		s = &session{world: w, id: r.Session, ordinal: len(w.sessions), member: cn.member, expiryEvent: -1}
		w.sessions[r.Session] = s
	}
	s.conn, s.password = cn, r.Password
	s.timeout = time.Duration(r.Timeout) * time.Millisecond
	w.timeout = max(w.timeout, s.timeout)
	s.touch(cn.connectEvent)
	return s
}

// touch renews the session's deadline, because a server has received or is about to receive one of its frames. It does
// nothing if the session has ended. It also does nothing if the server lacks a quorum, because the leader would not
// learn of the frame.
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
	info := trace.Session{State: state, Client: s.member.ID, Timeout: int32(s.timeout.Milliseconds())}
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
	for _, path := range s.world.tree.OwnedBy(s.id) {
		s.world.tree.Delete(path, zxid, cause)
	}
}

// mayHaveExpired reports whether the session has been silent long enough to have expired. If its server lacks a quorum,
// the threshold is half a tick shorter, because the server may not have reported the last frames to the leader.
func (s *session) mayHaveExpired() bool {
	minSilence := s.timeout
	if s.world.lacksQuorum(s.conn.server) {
		minSilence -= s.world.tick / 2
	}
	return s.silentFor(minSilence)
}

func (s *session) silentFor(d time.Duration) bool { return time.Since(s.lastActive) >= d }

// renewalInDoubt reports whether a recent frame may have arrived too late to renew the session. A follower answers
// frames at once but reports them to the leader only every half tick, and the leader may expire the session first.
func (s *session) renewalInDoubt() bool { return time.Since(s.lastLate) < s.timeout }

// expire records that the session has expired, by timeout or by force, in transaction zxid (0 if unknown). It returns
// the event number, or -1 if the session had already ended.
func (s *session) expire(zxid int64) int {
	if s.ended {
		return -1
	}
	s.ended = true
	cause := s.lastEvent
	if s.forcedExpiry {
		cause = s.faultEvent
	}
	n := s.world.rt.Add(trace.Event{Kind: trace.Expired, Node: s.conn.node(), Peer: s.member.ID, Cause: cause, Inferred: true})
	s.expiryEvent = n
	s.record(trace.SessionTimeout)
	for _, path := range s.world.tree.OwnedBy(s.id) {
		s.world.tree.Delete(path, zxid, n)
		s.world.observer.refresh(zk.Parent(path))
	}
	return n
}

// handleConnClosed is called when the server closes the session's connection. It records an expiry if the session has
// been silent for long enough, unless a forced expiry is in progress.
func (s *session) handleConnClosed() {
	if s.mayHaveExpired() && !s.forcedExpiry {
		s.expire(0)
	}
}

// timing returns the world's timing with this session's own timeout.
func (s *session) timing() zk.Timing {
	t := s.world.timing()
	t.Timeout = s.timeout
	return t
}

// ExpiryProbeDelay is the time between a session's latest possible expiry and the probe that checks whether it has
// expired. The probe is sent only if nothing else reveals the expiry. It counts as session activity, so an early probe
// would keep the session alive.
const ExpiryProbeDelay = 500 * time.Millisecond

// watchForExpiry detects the expiry of an abandoned session, whose process has crashed or has closed it while
// disconnected. If the session has ephemeral znodes, the observer usually sees their deletion. Otherwise a server is
// probed once the session should have expired.
func (w *World) watchForExpiry(s *session) {
	if s == nil || s.ended {
		return
	}
	s.probePending = true
	probeDelay := func() time.Duration { return s.timing().LatestExpiry() + ExpiryProbeDelay + w.maxJitter }
	wait := time.Until(s.lastActive) + probeDelay()
	w.rt.Goroutines.Go(func() {
		for {
			select {
			case <-time.After(wait):
			case <-w.rt.Ctx.Done():
				return
			}
			w.rt.Mu.Lock()
			done := s.ended || slices.ContainsFunc(w.tree.OwnedBy(s.id), w.observer.seesDeletion) || s.conn.serverOpen
			req := zk.ConnectRequest{Timeout: int32(s.timeout.Milliseconds()), Session: s.id, Password: s.password}
			addr := w.runningAddr(s.conn.server)
			w.rt.Mu.Unlock()
			var err error
			if !done {
				var r *zkclient.Session
				if r, err = w.cfg.Dialer.Dial(w.rt.Ctx, addr, req, nil); err == nil { // the session is still alive, and the probe has renewed it
					r.Disconnect()
				}
			}
			w.rt.Mu.Lock()
			if errors.Is(err, zkclient.ErrUnknownSession) {
				s.expire(0)
				done = true
			}
			s.probePending = !done && err == nil
			wait = probeDelay()
			w.rt.Notify()
			w.rt.Mu.Unlock()
			if done {
				return
			}
		}
	})
}
