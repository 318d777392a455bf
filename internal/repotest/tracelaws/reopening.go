package tracelaws

import (
	"fmt"

	"lockstep/trace"
)

// reopeningRule checks [ExpiryNeedsNewSession]. A library that replaces an expired session discards its ID, and holds back all
// requests until it has another.
type reopeningRule struct{}

func (reopeningRule) check(s *step) error {
	for c := range trace.ChangesOf[*trace.ProcChange](s.Changes) {
		switch {
		case c.New.Reopening && c.New.ConnState != trace.SessionExpired:
			return fmt.Errorf("%s replaces a session that it sees as %v", s.name(c.Node), c.New.ConnState)
		case c.Old.Reopening && c.New.ConnState == trace.Connected && c.New.Session == c.Old.Session:
			return fmt.Errorf("%s continues in its expired session", s.name(c.Node))
		}
	}
	if s.Kind != trace.Send || !s.state.Procs[s.Node].Reopening {
		return nil
	}
	asksToResume := s.Msg.Class == trace.Open && !s.Msg.New
	if asksToResume || s.Msg.Class == trace.Request {
		return fmt.Errorf("%s sends a message of class %v in its expired session", s.name(s.Node), s.Msg.Class)
	}
	return nil
}
