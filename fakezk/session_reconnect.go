package fakezk

import (
	"lockstep/internal/zookeeper/wire"
	"lockstep/sim"
	"lockstep/trace"
	"lockstep/zk"
)

// A reconnectRequest asks the library to discard its ended session and open a new one.
type reconnectRequest struct{}

// Reconnect opens a new session, without waiting for it. The previous session must have expired or been closed.
func (s *Session) Reconnect() {
	s.rt.Call(&reconnectRequest{})
	s.connect(s.rt)
}

func (c *client) reconnect(p *sim.Proc) {
	p.Event(trace.Event{Kind: trace.Work, Peer: trace.NoNode, Work: trace.WorkInfo{Kind: trace.Starts}})
	p.SetState(func(s *trace.Proc) { s.Session = 0 })
	c.Start(p)
}

// Do sends a request that [zk.Client] has no method for, such as whoAmI. The request must not set a one-time watch,
// and the events of a persistent one appear only in the trace.
func (s *Session) Do(r zk.Request) (zk.Reply, error) {
	if r, ok := r.(*wire.AddWatchRequest); ok {
		_, err := s.AddWatch(r.Path, r.Mode)
		return nil, err
	}
	return s.sendWithoutSlot(r, 0)
}
