package tracelaws

import (
	"fmt"

	"lockstep/trace"
)

// deliveryRule checks [MessageArrivesOnce]. Connections neither invent nor repeat messages, and a retry is a new message.
// The loss of a message takes the place of its arrival.
type deliveryRule struct {
	inFlight map[int]message // by the number of the Send event
}

// A message holds what the two events of a delivery have in common.
type message struct {
	from, to trace.Node
	class    trace.Class
	op       trace.Op
	path     string
}

func (r *deliveryRule) check(s *step) error {
	switch s.Kind {
	case trace.Send:
		r.inFlight[s.N] = message{s.Node, s.Peer, s.Msg.Class, s.Msg.Op, s.Msg.Path}
	case trace.Recv, trace.Lost:
		sent, ok := r.inFlight[s.Cause]
		if !ok {
			return fmt.Errorf("its cause, event %d, is not a message in flight", s.Cause)
		}
		if sent != (message{s.Peer, s.Node, s.Msg.Class, s.Msg.Op, s.Msg.Path}) {
			return fmt.Errorf("its cause, event %d, sends another message", s.Cause)
		}
		delete(r.inFlight, s.Cause)
	}
	return nil
}
