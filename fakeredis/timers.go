package fakeredis

import (
	"lockstep/sim"
	"lockstep/trace"
)

// Meaning says what a timer of a server is for, or that it is of no use any more.
func (s *Server) Meaning(t sim.Timer) string {
	if t.Kind == timerJoin && !s.seeks() || t.Kind == timerWait && s.waiter(t.Arg) == nil ||
		t.Kind == timerPop && s.BlockedClient(t) == trace.NoNode {
		return sim.Stale
	}
	return [...]string{timerExpiry: "expire", timerDisk: "disk", timerJoin: "join", timerWait: "answer", timerLag: "lag",
		timerPop: "block"}[t.Kind]
}

// Meaning says what a timer of a sentinel is for.
func (s *Sentinel) Meaning(t sim.Timer) string {
	return [...]string{timerLook: "look", timerPing: "ask", timerElect: "elect"}[t.Kind]
}
