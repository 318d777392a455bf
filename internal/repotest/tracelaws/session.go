package tracelaws

import (
	"fmt"

	"lockstep/trace"
)

// sessionRule checks [SessionEndIsFinal]. The end of a session is a committed transaction, and the leader validates every
// write and every reconnection.
//
// A request that arrived before the end may still be answered after it, because the leader may have ordered it first. Reads
// are exempt, because a follower answers them without the leader. A deposed leader cannot commit a write, but it and its
// followers accept reconnections until they notice the election.
type sessionRule struct {
	ends map[int64]sessionEnd
	// roleChanges holds the number of the event in which each server took its role.
	roleChanges map[trace.Node]int
}

// A sessionEnd identifies the event that ends a session.
type sessionEnd struct {
	event  int
	server trace.Node // in a simulated ensemble, the leader that committed it
}

func newSessionRule() *sessionRule {
	return &sessionRule{ends: map[int64]sessionEnd{}, roleChanges: map[trace.Node]int{}}
}

func (r *sessionRule) check(s *step) error {
	for c := range trace.ChangesOf[*trace.ServerRoleChange](s.Changes) {
		r.roleChanges[c.Server] = s.N
	}
	for c := range trace.ChangesOf[*trace.SessionChange](s.Changes) {
		end, hasEnded := r.ends[c.ID]
		switch {
		case hasEnded && c.New.State != c.Old.State:
			return fmt.Errorf("%s's session ended in event %d, and is now %v", s.name(c.New.Client), end.event, c.New.State)
		case !hasEnded && isOver(c.New):
			r.ends[c.ID] = sessionEnd{s.N, s.Node}
		}
	}
	if s.request == nil {
		return nil
	}
	end, hasEnded := r.ends[s.request.session]
	switch {
	case !hasEnded, s.request.arrival <= end.event:
	case s.acknowledgesWrite():
		return fmt.Errorf("%s's session ended in event %d, but its %v of %s succeeds", s.name(s.Peer), end.event, s.Msg.Op, s.Msg.Path)
	case resumesSession(s) && !r.obeysDeposedLeader(s, end):
		return fmt.Errorf("%s's session ended in event %d, but %s resumes it", s.name(s.Peer), end.event, s.name(s.Node))
	}
	return nil
}

// obeysDeposedLeader reports whether the server of s is, or follows, a leader from before the one that ended a session.
func (r *sessionRule) obeysDeposedLeader(s *step, end sessionEnd) bool {
	role, isKnown := s.state.ServerRoles[s.Node]
	leader := s.Node
	if role.Kind == trace.Following {
		leader = role.Of
	}
	return isKnown && leader != end.server && r.roleChanges[s.Node] < end.event
}

func isOver(s trace.Session) bool {
	return s.State == trace.SessionEnded || s.State == trace.SessionTimeout
}

func resumesSession(s *step) bool {
	return s.Msg.Class == trace.Opened && !s.request.New && s.Msg.Err == ""
}
