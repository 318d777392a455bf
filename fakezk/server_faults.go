package fakezk

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"lockstep/sim"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// Can returns an error unless the fault is Expire and its target has an open session.
func (s *Server) Can(p sim.Handle, f fault.Fault) error {
	if f.Kind != fault.Expire {
		return fmt.Errorf("%v: this fault does not apply to a server", f)
	}
	if client, ok := p.Trace().NodeNamed(f.Node); !ok || s.newestSession(client) == nil {
		return fmt.Errorf("%v: it has no session", f)
	}
	return nil
}

// Inject expires the session of the target's running process or, if that has none, the target's newest session.
// With Can, it implements [sim.FaultHandler].
func (s *Server) Inject(p sim.Handle, f fault.Fault) error {
	client, _ := p.Trace().NodeNamed(f.Node)
	sess := cmp.Or(s.sessions[p.Trace().Head().Procs[client].Session], s.newestSession(client))
	s.forceExpiry(p, sess.session)
	return nil
}

// forceExpiry expires a session immediately, regardless of its deadline.
func (s *Server) forceExpiry(p sim.Handle, session int64) {
	s.beginStep(p)
	s.sessions[session].lastEvent = p.Cause() // the fault causes this expiry, and not the client's silence
	s.core.End(now(p), session, s)
	s.removeSession(p, session)
}

// newestSession returns the client's newest open session, or nil if it has none. A client that has restarted may have
// several.
func (s *Server) newestSession(client trace.Node) *serverSession {
	var newest *serverSession
	for _, sess := range s.sessions {
		if sess.client == client && (newest == nil || sess.session > newest.session) {
			newest = sess
		}
	}
	return newest
}

// ExpireFormer expires the oldest session that a client left behind when it restarted, and reports whether there was one.
func (s *Server) ExpireFormer(p sim.Handle, client trace.Node) bool {
	for _, session := range slices.Sorted(maps.Keys(s.sessions)) {
		if s.sessions[session].client == client && session != p.Trace().Head().Procs[client].Session {
			p.SetCause(-1)
			s.forceExpiry(p, session)
			return true
		}
	}
	return false
}
