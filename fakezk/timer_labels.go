package fakezk

import (
	"lockstep/internal/record/label"
	"lockstep/sim"
	"lockstep/zk"
)

// TimerLabel returns the label of a client timer, or [sim.Stale] if the timer will have no effect.
func (c *client) TimerLabel(t sim.Timer) string {
	current, connected := t.Arg == int64(c.conn) && !c.sessionEnded(), c.state == zk.StateConnected
	switch {
	case current && connected && t.Kind == timerPing:
		return "ping"
	case current && connected && t.Kind == timerRecvTimeout:
		return "silence"
	case current && c.dialing && t.Kind == timerConnect:
		return "connect"
	case current && !c.dialing && !connected && t.Kind == timerRetry:
		return label.RetryTimer
	}
	return sim.Stale
}

// TimerLabel implements [sim.TimerLabeler].
func (s *Server) TimerLabel(t sim.Timer) string {
	return [...]string{timerExpiry: "expiry", timerSweep: label.SweepTimer, timerTick: "tick", timerRefused: "refused"}[t.Kind]
}
