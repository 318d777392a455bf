package fakezk

import (
	"time"

	"lockstep/fakezk/zkcore"
	"lockstep/sim"
	"lockstep/trace"
)

// sweepInterval is the interval at which a server deletes empty container znodes and expired TTL znodes.
const sweepInterval = zkcore.SweepInterval * time.Millisecond

// Server timer kinds.
const (
	timerExpiry int32 = iota
	timerSweep
)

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
// expiry triggers.
func (s *Server) Expiring(session int64) {
	sess := s.sessions[session]
	s.mirrorExpiry(session)
	s.handle.SetCause(sess.lastEvent)
	s.handle.Event(trace.Event{Kind: trace.Expired, Peer: sess.client})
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

// recordSweep records in the trace that the server is deleting a container or TTL znode.
func recordSweep(p sim.Handle, path string) {
	p.Event(trace.Event{Kind: trace.Work, Peer: trace.NoNode, Work: trace.WorkInfo{Kind: trace.ZnodeReaped, Path: path}})
}
