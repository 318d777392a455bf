package tracelaws

import (
	"fmt"

	"lockstep/trace"
)

// notifiedRule checks [NotifiedZnodeIsGone]. A server deletes a znode before it sends NodeDeleted, so no picture may show both.
// The path may have been created again, so a notification is exempt if the trace has a deletion that it can be about.
//
// Real traces that release bc8ddfa8 or an earlier one saved can break this law, because they record a deletion with its reply.
type notifiedRule struct {
	deletions map[trace.ZnodeKey]int
	notified  map[recipient]int // number of those deletions that a client has been notified of
}

type recipient struct {
	client trace.Node
	znode  trace.ZnodeKey
}

func newNotifiedRule() *notifiedRule {
	return &notifiedRule{deletions: map[trace.ZnodeKey]int{}, notified: map[recipient]int{}}
}

func (r *notifiedRule) check(s *step) error {
	for c := range trace.ChangesOf[*trace.ZnodeChange](s.Changes) {
		isReplaced := c.Old.Mode != trace.NoZnode && c.Old.Czxid != c.New.Czxid
		if c.New.Mode == trace.NoZnode || isReplaced {
			r.deletions[c.Key]++
		}
	}
	if s.Kind != trace.Send || s.Msg.Class != trace.Notice || s.Msg.Op != trace.Delete {
		return nil
	}
	znode := trace.ZnodeKey{Server: s.Node, Path: s.Msg.Path}
	to := recipient{s.Peer, znode}
	if r.notified[to] < r.deletions[znode] {
		r.notified[to]++
		return nil
	}
	if _, exists := s.state.Znodes[znode]; exists {
		return fmt.Errorf("%s notifies %s that %s is deleted, but still has it", s.name(s.Node), s.name(s.Peer), znode.Path)
	}
	return nil
}
