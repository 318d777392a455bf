package database

import (
	"slices"

	"lockstep/internal/database/sqlplan"
)

type resourceKind uint8

const (
	tableLock resourceKind = iota
	advisoryLock
	rowLock
	// keyLock locks one value of a unique key. A transaction holds it for each row version that it has created or
	// replaced. A uniqueness check waits for this lock, whereas in PostgreSQL it waits for the transaction.
	keyLock
)

type resource struct {
	kind resourceKind
	id   int64  // row ID, or index of a unique key
	key  string // value of the unique key, or key of an advisory lock
}

// isQueued reports whether PostgreSQL makes a new request for r wait behind earlier requests, in addition to waiting
// for the holders.
func (r resource) isQueued() bool { return r.kind <= advisoryLock }

// covers reports whether r is the given row or one of its unique key values.
func (r resource) covers(version *row) bool {
	switch r.kind {
	case rowLock:
		return version.id == r.id
	case keyLock:
		return version.keys[r.id] == r.key
	}
	return false
}

// lockRequest is a lock on a resource in a given mode, either held or awaited.
type lockRequest struct {
	resource
	mode sqlplan.Mode
}

func (req lockRequest) conflicts(other lockRequest) bool {
	return req.resource == other.resource && req.mode.Conflicts(other.mode)
}

func (s *session) blocked() bool { return s.awaited.mode != sqlplan.NoLock && !s.granted }

// holdsConflicting reports whether the session holds or has been granted a lock that conflicts with req.
func (s *session) holdsConflicting(req lockRequest) bool {
	if slices.ContainsFunc(s.locks, req.conflicts) || slices.ContainsFunc(s.advisory, req.conflicts) {
		return true
	}
	return s.granted && req.conflicts(s.awaited)
}

func (s *session) holds(req lockRequest) bool {
	return slices.Contains(s.locks, req) || slices.Contains(s.advisory, req)
}

// hold records that the session holds req until its transaction ends. It does not check for conflicts.
func (s *session) hold(req lockRequest) {
	if !slices.Contains(s.locks, req) {
		s.locks = appendCopy(s.locks, req)
	}
}

// conflictingHolders returns the sessions other than s whose locks conflict with req.
func (e *Engine) conflictingHolders(s *session, req lockRequest) (all []*session) {
	for _, other := range e.sessions {
		if other != s && other.holdsConflicting(req) {
			all = append(all, other)
		}
	}
	return all
}

// waitersAhead returns the blocked sessions that are queued ahead of session s and wait for a lock that conflicts with
// req. Only table and advisory locks have a queue. If mayWait is set, s moves ahead of the first waiter that its own
// locks are blocking.
func (e *Engine) waitersAhead(s *session, req lockRequest, mayWait bool) (all []*session) {
	if !req.isQueued() {
		return nil
	}
	for _, client := range e.queue {
		other := e.session(client)
		if other == s {
			break
		}
		// Waiting behind a session that is itself waiting for s would be a deadlock.
		overtakes := mayWait && other.awaited.resource == req.resource && s.holdsConflicting(other.awaited)
		if overtakes {
			break
		}
		if other.blocked() && req.conflicts(other.awaited) {
			all = append(all, other)
		}
	}
	return all
}

// requestLock returns nil if the session can take the lock req immediately. If the lock is unavailable and mayWait is set,
// it marks the statement as waiting and returns errBlocked. Otherwise it returns ErrLockNotAvailable.
func (x *execution) requestLock(req lockRequest, mayWait bool) error {
	switch {
	case x.canTake(req, mayWait):
		return nil
	case !mayWait:
		return ErrLockNotAvailable
	}
	x.awaited = req
	return errBlocked
}

// canTake reports whether the session can take the lock req without waiting.
func (x *execution) canTake(req lockRequest, mayWait bool) bool {
	switch {
	case x.holds(req):
		return true
	case x.conflictingHolders(x.session, req) != nil:
		return false
	case x.reserved == req: // the session has already waited its turn; see grant
		return true
	}
	return x.waitersAhead(x.session, req, mayWait) == nil
}

// lock takes the lock req for the rest of the transaction. If the lock is not available, it returns the error from
// requestLock.
func (x *execution) lock(req lockRequest, mayWait bool) error {
	err := x.requestLock(req, mayWait)
	if err == nil {
		x.hold(req)
	}
	return err
}

// grant reserves each lock that has become free for a session that is waiting for it. The reservation lasts until the
// end of that session's next step.
func (e *Engine) grant() {
	served := func(client int64) bool {
		s := e.session(client)
		return s == nil || !s.blocked()
	}
	e.queue = slices.DeleteFunc(e.queue, served)
	var holder *session // last blocker found; it usually blocks the next waiter too, so it is checked first
	for _, client := range e.queue {
		s := e.session(client)
		if holder != nil && holder != s && holder.holdsConflicting(s.awaited) {
			continue
		}
		if all := e.conflictingHolders(s, s.awaited); all != nil {
			holder = all[0]
		} else { // PostgreSQL reorders a queue if that resolves a deadlock
			s.granted = e.waitersAhead(s, s.awaited, true) == nil || e.isDeadlocked(s, true)
		}
	}
	e.queue = slices.DeleteFunc(e.queue, served)
}

// isDeadlocked reports whether s is on a cycle of sessions that wait for each other's locks. If throughQueues is set,
// waiting behind an earlier waiter counts too.
func (e *Engine) isDeadlocked(s *session, throughQueues bool) bool {
	seen := map[*session]bool{}
	for todo := []*session{s}; len(todo) > 0; todo = todo[1:] {
		waiter := todo[0]
		if seen[waiter] || !waiter.blocked() {
			continue
		}
		next := e.conflictingHolders(waiter, waiter.awaited)
		seen[waiter] = true
		if throughQueues {
			next = append(next, e.waitersAhead(waiter, waiter.awaited, true)...)
		}
		todo = append(todo, next...)
		if slices.Contains(next, s) {
			return true
		}
	}
	return false
}
