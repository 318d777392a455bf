package fakeredis

import (
	"lockstep/internal/record/label"
	"lockstep/sim"
	"lockstep/trace"
)

// TimerLabel returns a one-word label for a server's timer, or [sim.Stale] if the timer will have no effect.
func (s *Server) TimerLabel(t sim.Timer) string {
	if t.Kind == timerSync && !s.needsSync() || t.Kind == timerWait && s.findWait(t.Arg) == nil ||
		t.Kind == timerPop && s.BlockedClient(t) == trace.NoNode {
		return sim.Stale
	}
	return [...]string{timerExpiry: "expire", timerDisk: "disk", timerSync: "join", timerWait: "answer", timerLag: "lag",
		timerPop: label.BlockTimer}[t.Kind]
}

// TimerLabel returns a one-word label for a sentinel's timer.
func (s *Sentinel) TimerLabel(t sim.Timer) string {
	return [...]string{timerTick: "look", timerPing: "ask", timerElect: "elect"}[t.Kind]
}
