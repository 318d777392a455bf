package tracelaws

import (
	"fmt"
	"path"
	"slices"
	"strings"

	"lockstep/trace"
)

// deletionRule checks [DeletionIsFinal]. A server answers from its own tree, so a znode that has left that tree can appear
// in a reply only after it has been created again. The rule follows each server's tree, and thus allows for followers that
// lag or that truncate their logs.
//
// A real ensemble's trace has only one tree, so there a read is exempt until its zxid shows that the server has applied the
// deletion. A real server may also have carried out a create whose reply is late or lost, which the tree then lacks.
type deletionRule struct {
	deletions map[trace.ZnodeKey]*deletion // of the znodes that have not been created again
	unordered []*deletion                  // those whose zxid is still 0
	creates   map[int]trace.Msg            // unanswered requests that may create a znode, by the number of their arrival
}

type deletion struct {
	event int
	zxid  int64 // of a transaction that does not precede the deletion, or 0 if none is known
}

func newDeletionRule() *deletionRule {
	return &deletionRule{deletions: map[trace.ZnodeKey]*deletion{}, creates: map[int]trace.Msg{}}
}

func (r *deletionRule) check(s *step) error {
	err := r.checkEvent(s)
	r.recordCreates(s)
	r.recordDeletions(s)
	return err
}

func (r *deletionRule) checkEvent(s *step) error {
	if isDeletionWithoutRequest(s) {
		if d := r.deletionOf(s.Node, s.Work.Path); d != nil {
			return fmt.Errorf("%s was already deleted in event %d", s.Work.Path, d.event)
		}
	}
	for _, znode := range existingZnodes(s) {
		d := r.deletionOf(s.Node, znode)
		if d != nil && d.precedes(s) {
			return fmt.Errorf("%s was deleted in event %d, but %s's %v finds it", znode, d.event, s.name(s.Peer), s.Msg.Op)
		}
	}
	return nil
}

func isDeletionWithoutRequest(s *step) bool {
	return s.Kind == trace.Work && (s.Work.Kind == trace.ZnodeDeleted || s.Work.Kind == trace.ZnodeReaped)
}

// existingZnodes returns the znodes that existed according to the reply in s.
func existingZnodes(s *step) []string {
	if !s.succeeds(trace.GetChildren, trace.Exists, trace.Get, trace.GetACL, trace.Set, trace.SetACL, trace.Delete) {
		return nil
	}
	znodes := []string{s.Msg.Path}
	if s.Msg.Op == trace.GetChildren {
		for _, name := range s.Msg.Children() {
			znodes = append(znodes, path.Join(s.Msg.Path, name))
		}
	}
	return znodes
}

// precedes reports whether the deletion must have taken effect before the request that s answers.
func (d *deletion) precedes(s *step) bool {
	switch {
	case s.request.arrival <= d.event:
		return false
	case s.sharesTree() && !s.acknowledgesWrite(): // only the leader orders writes, and it does not lag
		return d.zxid != 0 && d.zxid <= s.Msg.Zxid
	}
	return true
}

// deletionOf returns the deletion of a znode on a server, or nil if the znode may exist.
func (r *deletionRule) deletionOf(server trace.Node, znode string) *deletion {
	d := r.deletions[trace.ZnodeKey{Server: server, Path: znode}]
	if d == nil {
		return nil
	}
	for _, request := range r.creates {
		if mayCreate(request, znode) {
			return nil
		}
	}
	return d
}

func mayCreate(request trace.Msg, znode string) bool {
	switch {
	case request.Op == trace.Multi: // the trace has its operations only as text
		return true
	case request.Append:
		return strings.HasPrefix(znode, request.Path)
	}
	return znode == request.Path
}

func (r *deletionRule) recordCreates(s *step) {
	switch {
	case s.request != nil:
		delete(r.creates, s.request.arrival)
	case s.receives(trace.Request) && (s.Msg.Op == trace.Create || s.Msg.Op == trace.Multi):
		r.creates[s.N] = s.Msg
	}
}

func (r *deletionRule) recordDeletions(s *step) {
	for c := range trace.ChangesOf[*trace.ZnodeChange](s.Changes) {
		if c.New.Mode != trace.NoZnode {
			delete(r.deletions, c.Key)
			continue
		}
		d := &deletion{event: s.N}
		r.deletions[c.Key] = d
		r.unordered = append(r.unordered, d)
	}
	if !s.acknowledgesWrite() {
		return
	}
	r.unordered = slices.DeleteFunc(r.unordered, func(d *deletion) bool {
		isOwnReply := d.event == s.N
		if isOwnReply || d.event < s.request.arrival {
			d.zxid = s.Msg.Zxid
		}
		return d.zxid != 0
	})
}
