package fakezk

import (
	"lockstep/internal/service/simenv"
	"lockstep/sim"
	"lockstep/zk"
)

// connect binds the session to its runtime and registers its sources with the client library.
func (s *Session) connect(rt *sim.Runtime) {
	s.rt = rt
	s.lost = simenv.Source{Source: rt.NewSource(sim.Latch, "").Named("the end of the session")}
	s.disconnected = simenv.Source{Source: rt.NewSource(sim.Level, "").Named("the connection to break")}
	rt.Call(&sourcesRequest{s.lost.ID(), s.disconnected.ID()})
}

// send passes a request to the client library, and suspends the calling task until the reply arrives. If the request sets a
// watch, watch is the ID of the source to fire. r is storage for the request.
func (s *Session) send(r *serverRequest, body zk.Request, watch uint32) (zk.Reply, error) {
	*r = serverRequest{req: body, reply: s.takeReplyStorage(), watch: watch}
	m := s.rt.Call(r).(*replyMsg)
	reply, code := m.body, m.hdr.Err
	s.recycle(r, m)
	switch code { // return common errors as constants, which avoids an allocation
	case zk.OK:
		return reply, nil
	case zk.ErrNodeExists:
		return nil, zk.ErrNodeExists
	case zk.ErrNoNode:
		return nil, zk.ErrNoNode
	}
	return nil, code
}

// sendWithoutSlot is like send, but allocates the storage. It serves the requests that have no slot.
func (s *Session) sendWithoutSlot(body zk.Request, watch uint32) (zk.Reply, error) {
	return s.send(new(serverRequest), body, watch)
}

// A watch implements [zk.Watch]. The value of its source is the event that fired it.
type watch struct{ simenv.Source }

func (w watch) Event() zk.Event {
	if e, ok := w.Value().(*eventAnswer); ok {
		return zk.Event(*e)
	}
	return zk.Event{}
}

func (s *Session) newWatch(path string) watch {
	return watch{simenv.Source{Source: s.rt.NewSource(sim.Latch, path)}}
}
