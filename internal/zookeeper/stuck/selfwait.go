package stuck

import (
	"cmp"
	"slices"

	"lockstep/internal/zookeeper/lockname"
)

// This file finds the sessions that seem to wait for their own znodes, as a client does that has retried a create after
// losing the reply. The headline and a note say so, but it is not a problem, because another thread of the client may hold the lock.

// A selfWait is the evidence that a session waits for itself.
type selfWait struct {
	kind  selfWaitKind
	entry Entry // of that session
}

type selfWaitKind int

const (
	noSelfWait            selfWaitKind = iota
	queuedBehindOwn                    // the entry may be a waiter, and its session also has an entry at the front
	watchesOwnPredecessor              // the entry's predecessor belongs to the same session, which watches it
	watchesOwnLock                     // the lock is a single znode, which its owner watches
)

// ownPredecessor returns the earlier entry of the same session for which z seems to wait, or "". A session that also watches
// z itself may only be guarding each of its znodes against deletion, as the members of a registry do.
func (s *snapshot) ownPredecessor(z *znode) string {
	watched := s.watchedPredecessor(z)
	if watched == "" || s.znodes[watched].owner != z.owner || s.watchesOwn(z) {
		return ""
	}
	return watched
}

// watchesOwn reports whether the owner of z watches it.
func (s *snapshot) watchesOwn(z *znode) bool { return slices.Contains(s.watchers[z.path], z.owner) }

// waitsForOwnEntry reports whether c is the only entry that can explain its session's watch on an earlier entry of its own.
func (q *queue) waitsForOwnEntry(c *contender) bool {
	own := q.bySession[c.owner]
	n := len(own)
	return n > 1 && own[n-1] == c && q.ownPredecessor(c.znode) == own[n-2].path
}

// noteSelfWait adds a note to a lock in which a session may wait for itself, unless a problem already says so.
func (s *snapshot) noteSelfWait(l *Lock) {
	isDuplicate := func(problem Problem) bool { return problem.What == WaitCycle && len(problem.With) == 1 }
	if slices.ContainsFunc(l.Wrong, isDuplicate) {
		return
	}
	watch := s.findOwnWatch(l)
	l.selfWait = cmp.Or(l.findEntryBehindOwn(), watch)
	switch {
	case watch.kind == watchesOwnLock:
		l.addNote(msg.T("note.own_watch"))
	case watch.kind == watchesOwnPredecessor:
		l.addNote(msg.T("note.own_predecessor", "entry", s.shortName(watch.entry.Znode), "znode", s.shortName(watch.entry.WaitsFor)))
	case l.mayWaitForItself(), l.selfWait.kind == queuedBehindOwn:
		l.addNote(msg.T("note.same_session"))
	}
	if l.mayWaitForItself() {
		l.doubtSelfBlockedLeader()
	}
}

// findOwnWatch returns the first session of a lock whose watch suggests that it waits for its own znode, or the zero value.
func (s *snapshot) findOwnWatch(l *Lock) selfWait {
	for _, e := range l.Line {
		z := s.znodes[e.Znode]
		switch {
		case z == nil:
		case e.Znode == l.Path && s.watchesOwn(z) && lockname.PurposeOf(z.path) == lockname.Locking:
			return selfWait{watchesOwnLock, e} // a leader commonly watches its own znode, so an election does not count
		case e.WaitsFor != "" && e.WaitsFor == s.ownPredecessor(z):
			return selfWait{watchesOwnPredecessor, e}
		}
	}
	return selfWait{}
}

// findEntryBehindOwn returns the first waiter whose session also has an entry at the front of the queue, or the zero value. This
// needs no list of watches. Only a semaphore's gate counts as its front, because any other holder can free a permit.
func (l *Lock) findEntryBehindOwn() selfWait {
	atFront := map[string]bool{}
	for _, e := range l.Line {
		switch {
		case e.Session == "":
		case e.holdsGate, e.First && !l.Semaphore:
			atFront[e.Session] = true
		case !atFront[e.Session]:
		case e.role() == "waiter", e.mayHavePermit:
			return selfWait{queuedBehindOwn, e}
		}
	}
	return selfWait{}
}

// mayWaitForItself reports whether a session has an entry that may hold the lock and another that may be waiting.
func (l *Lock) mayWaitForItself() bool {
	holds, waits := map[string]bool{}, map[string]bool{}
	for _, e := range l.Line {
		mayHold, mayWait := e.First || e.Undetermined, !e.First
		if e.Session != "" && (mayWait && holds[e.Session] || mayHold && waits[e.Session]) {
			return true
		}
		holds[e.Session] = holds[e.Session] || mayHold
		waits[e.Session] = waits[e.Session] || mayWait
	}
	return false
}

// doubtSelfBlockedLeader marks the first entry of an election as undetermined if its session has queued a second time.
// Threads that share a session can each ask for a lock, but a client joins an election once, so the first entry may be an
// orphan of a retried create. This runs after the diagnosis, so that it changes no finding.
func (l *Lock) doubtSelfBlockedLeader() {
	head := &l.Line[0]
	isSecondTry := func(e Entry) bool { return !e.First && e.Znode != "" && e.Session == head.Session }
	if !head.First || lockname.PurposeOf(head.Znode) != lockname.Election || !slices.ContainsFunc(l.Line, isSecondTry) {
		return
	}
	head.First, head.Undetermined = false, true
	l.Undetermined = append(l.Undetermined, msg.T("undetermined.second_try"))
}
