package tracelaws

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"lockstep/trace"
)

// ownerRule checks [EphemeralHasOwner]. The transaction that ends a session also deletes its ephemeral znodes, so no
// server has applied one without the other.
//
// A member of a simulated ensemble has its own tree, and is exempt while it lags: until its tree or a reply shows that
// transaction or a later one. A znode that no client of the run has created is exempt, because the trace does not record
// its session.
type ownerRule struct {
	owned   map[int64]map[trace.ZnodeKey]bool // ephemeral znodes by session
	ends    map[int64]*endTransaction
	applied map[trace.Node]int64 // the latest transaction that each server is known to have applied
	orphans map[int64]bool       // ended sessions that may still own znodes
}

type endTransaction struct {
	sessionEnd
	zxid int64 // the last transaction that the server had applied by the end of that instant, or 0 until then
}

func newOwnerRule() *ownerRule {
	return &ownerRule{
		owned:   map[int64]map[trace.ZnodeKey]bool{},
		ends:    map[int64]*endTransaction{},
		applied: map[trace.Node]int64{},
		orphans: map[int64]bool{},
	}
}

func (r *ownerRule) check(s *step) error {
	r.recordProgress(s)
	for c := range trace.ChangesOf[*trace.SessionChange](s.Changes) {
		if isOver(c.New) && !isOver(c.Old) {
			r.ends[c.ID] = &endTransaction{sessionEnd: sessionEnd{s.N, s.Node}}
			r.orphans[c.ID] = true
		}
	}
	for c := range trace.ChangesOf[*trace.ZnodeChange](s.Changes) {
		delete(r.owned[c.Old.Owner], c.Key)
		if c.New.Mode != trace.EphemeralZnode || c.New.Creator == trace.NoNode {
			continue
		}
		if _, isKnown := s.state.Sessions[c.New.Owner]; !isKnown {
			return fmt.Errorf("%s belongs to a session that was never opened", c.Key.Path)
		}
		r.recordZnode(c.Key, c.New.Owner)
	}
	if !s.endsInstant {
		return nil
	}
	return r.checkOrphans(s)
}

func (r *ownerRule) recordProgress(s *step) {
	if s.request != nil {
		r.applied[s.Node] = max(r.applied[s.Node], s.Msg.Zxid)
	}
	for c := range trace.ChangesOf[*trace.ZnodeChange](s.Changes) {
		r.applied[c.Key.Server] = max(r.applied[c.Key.Server], c.New.Mzxid, c.New.Pzxid)
	}
}

func (r *ownerRule) recordZnode(key trace.ZnodeKey, owner int64) {
	if r.owned[owner] == nil {
		r.owned[owner] = map[trace.ZnodeKey]bool{}
	}
	r.owned[owner][key] = true
	if _, hasEnded := r.ends[owner]; hasEnded {
		r.orphans[owner] = true
	}
}

func (r *ownerRule) checkOrphans(s *step) error {
	for _, session := range slices.Sorted(maps.Keys(r.orphans)) {
		end := r.ends[session]
		end.zxid = cmp.Or(end.zxid, r.applied[end.server])
		for _, key := range slices.SortedFunc(maps.Keys(r.owned[session]), compareZnodes) {
			if !r.lags(s, key.Server, end) {
				return fmt.Errorf("%s still has %s, whose session ended in event %d", s.name(key.Server), key.Path, end.event)
			}
		}
		if len(r.owned[session]) == 0 {
			delete(r.orphans, session)
		}
	}
	return nil
}

// lags reports whether a server may not have applied the end of a session yet.
func (r *ownerRule) lags(s *step, server trace.Node, end *endTransaction) bool {
	if len(s.state.ServerRoles) == 0 && s.state.Procs[server].Health == trace.Crashed {
		return true // the inferred tree of a real server stays as it was at the crash
	}
	hasOwnTree := len(s.state.ServerRoles) > 0
	return hasOwnTree && r.applied[server] < end.zxid
}

func compareZnodes(a, b trace.ZnodeKey) int {
	return cmp.Or(cmp.Compare(a.Server, b.Server), cmp.Compare(a.Path, b.Path))
}
