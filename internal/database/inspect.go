package database

import (
	"slices"
	"strings"

	"lockstep/internal/database/sqlplan"
)

// latestRows returns the rows with the uncommitted writes of all sessions applied.
func (e *Engine) latestRows() rowSet {
	rows := e.rows
	for _, s := range e.sessions {
		rows = rows.apply(s.writes)
	}
	return rows
}

// Rows returns the first 100 rows, with uncommitted changes applied. The error is always nil.
func (e *Engine) Rows() ([]Row, error) {
	var columns []string
	for _, c := range e.table.Columns {
		columns = append(columns, c.Name)
	}
	latest := e.latestRows()
	rows := make([]Row, min(len(latest), maxResultRows))
	for i, r := range latest[:len(rows)] {
		rows[i] = Row{
			Name:    r.name(),
			Subject: e.subject(r),
			Columns: columns[1:],
			Values:  normalizeValues(r.values[1:]),
			Open:    e.rows.find(r.id) != r,
			Holders: e.clientsWhere(func(s *session) bool { return s.holdsRow(r.id) }),
		}
	}
	return rows, nil
}

// holdsRow reports whether the session's transaction has written a row, or locked it in any mode.
func (s *session) holdsRow(id int64) bool {
	exclusive := lockRequest{resource{kind: rowLock, id: id}, sqlplan.Exclusive}
	return s.writes.find(id) != nil || slices.ContainsFunc(s.locks, exclusive.conflicts)
}

// RowCount returns the number of rows, with uncommitted changes applied.
func (e *Engine) RowCount() int { return len(e.latestRows()) }

func (e *Engine) clientsWhere(match func(*session) bool) (all []int64) {
	for _, s := range e.sessions {
		if match(s) {
			all = append(all, ClientOf(s.client))
		}
	}
	slices.Sort(all)
	return slices.Compact(all) // a client may also have an orphan
}

// ClientsInTransaction returns the clients that are in an explicit transaction.
func (e *Engine) ClientsInTransaction() []int64 {
	return e.clientsWhere((*session).inTransaction)
}

// inTransaction reports whether the session is in an explicit transaction, which may have been aborted.
func (s *session) inTransaction() bool { return s.status >= txOpen }

// isSignificant reports whether req is a lock on a row or key, an advisory lock, or a table lock stronger than ROW
// EXCLUSIVE. It is false for the weak table locks that ordinary reads and writes take.
func (req lockRequest) isSignificant() bool {
	return req.kind != tableLock || req.mode > sqlplan.RowExclusive
}

// Lockers returns the clients that hold a lock beyond the end of a statement. Such a client loses its lock if its
// connection breaks.
func (e *Engine) Lockers() []int64 {
	return e.clientsWhere(func(s *session) bool {
		hasTransactionLock := s.inTransaction() && slices.ContainsFunc(s.locks, lockRequest.isSignificant)
		return hasTransactionLock || len(s.advisory) > 0 || s.file != fileUnlocked
	})
}

// Locks returns a map from lock names to the clients that hold them. It covers advisory locks, and table locks stronger
// than ROW EXCLUSIVE.
func (e *Engine) Locks() map[string][]int64 {
	locks := map[string][]int64{}
	for _, s := range e.sessions {
		for _, req := range slices.Concat(s.locks, s.advisory) {
			if req.isQueued() && req.isSignificant() {
				name := e.resourceName(req.resource)
				locks[name] = slices.Compact(append(locks[name], ClientOf(s.client)))
			}
		}
	}
	return locks
}

// resourceName returns the name under which Rows or Locks lists a resource.
func (e *Engine) resourceName(r resource) string {
	switch r.kind {
	case tableLock:
		return "table(" + e.table.Name + ")"
	case advisoryLock:
		return "advisory(" + r.key + ")"
	}
	for _, row := range slices.Concat(e.latestRows(), e.rows) {
		if r.covers(row) {
			return row.name()
		}
	}
	return strings.Trim(r.key, "'")
}

// Running reports whether a client has a statement that is not done.
func (e *Engine) Running(client int64) bool {
	s := e.session(client)
	return s != nil && s.plan != nil
}

// Blocked reports whether a client's statement waits for a lock.
func (e *Engine) Blocked(client int64) bool {
	s := e.session(client)
	return s != nil && s.blocked()
}

// Wait describes a blocked statement.
type Wait struct {
	For      string // name of the awaited row or lock
	Ordered  bool   // PostgreSQL grants this lock to waiters in the order of their requests
	Deadlock bool
	Timeout  Error // error that ends the wait after Limit milliseconds, or ""
	Limit    int64
}

// Wait returns a description of the lock that a client's statement is waiting for, or nil if the statement is not
// blocked. The remaining timeout is measured from now, the current time in milliseconds.
func (e *Engine) Wait(client, now int64) *Wait {
	s := e.session(client)
	if s == nil || !s.blocked() {
		return nil
	}
	w := &Wait{For: e.resourceName(s.awaited.resource), Ordered: s.awaited.isQueued(), Deadlock: e.isDeadlocked(s, false)}
	if s.settings.lock > 0 {
		w.Timeout, w.Limit = ErrLockTimeout, s.settings.lock
	}
	left := max(0, s.started+s.settings.statement-now)
	expiresFirst := w.Timeout == "" || left <= w.Limit
	if s.settings.statement > 0 && expiresFirst {
		w.Timeout, w.Limit = ErrStatementTimeout, left
	}
	return w
}
