package database

import (
	"slices"

	"lockstep/internal/database/sqlplan"
)

type txStatus uint8

const (
	txIdle     txStatus = iota
	txImplicit          // a statement runs outside BEGIN and COMMIT
	txOpen
	txAborted
)

// session is the state of a connection.
type session struct {
	client    int64
	status    txStatus
	startTime int64 // start of the transaction in milliseconds, which now() returns
	// savepoints lists the transaction's savepoints. The first entry marks the start of the transaction, and has a name
	// only if a SAVEPOINT statement began the transaction.
	savepoints []savepoint
	advisory   []lockRequest // session-level locks, with one entry per acquisition
	file       fileLock      // lock on the whole database; used only with Options.SQLiteOnly
	txState
	statement
}

// txState is the part of a session that a rollback undoes.
type txState struct {
	writes          rowSet
	locks           []lockRequest
	settings        timeouts // timeouts currently in effect
	sessionSettings timeouts // timeouts in effect after a commit
	// pendingSequence is the highest AUTOINCREMENT value after the transaction's latest write. It is used only with
	// Options.SQLiteOnly.
	pendingSequence int64
}

// timeouts holds a session's timeouts in milliseconds. Zero means none.
type timeouts struct{ lock, statement int64 }

func (t *timeouts) set(name string, ms int64) {
	switch name {
	case sqlplan.LockTimeout:
		t.lock = ms
	case sqlplan.StatementTimeout:
		t.statement = ms
	}
}

type savepoint struct {
	name string
	txState
}

func (s *session) begin(now int64) {
	s.status = txImplicit
	s.startTime = now
	s.savepoints = []savepoint{{txState: s.txState}}
}

// beginWithSavepoint opens a transaction for a SAVEPOINT statement that runs outside one, as SQLite does. The statement
// itself then adds the savepoint.
func (s *session) beginWithSavepoint(name string) {
	s.status = txOpen
	s.savepoints = []savepoint{{name, s.txState}}
}

// beganTransaction reports whether the statement that added savepoint i also began the transaction. Releasing such a
// savepoint commits.
func (s *session) beganTransaction(i int) bool { return i == 1 && s.savepoints[0].name != "" }

// rollbackTo undoes the work since savepoint i. That savepoint remains, and later ones are dropped.
func (s *session) rollbackTo(i int) {
	s.txState = s.savepoints[i].txState
	s.savepoints = s.savepoints[:i+1]
}

// isStateless reports whether the session is the same as a new one, so that the engine need not keep it.
func (s *session) isStateless() bool {
	return s.status == txIdle && len(s.advisory) == 0 && s.settings == (timeouts{})
}

func (s *session) end() {
	s.file = fileUnlocked
	s.status = txIdle
	s.startTime = 0
	s.savepoints = nil
	s.txState = txState{settings: s.sessionSettings, sessionSettings: s.sessionSettings}
}

func (e *Engine) commit(s *session) {
	e.rows = e.rows.apply(s.writes)
	s.end()
}

func (s *session) rollback() {
	s.txState = s.savepoints[0].txState
	s.end()
}

// abort puts the transaction into the failed state. As in PostgreSQL, it immediately releases the locks taken since the
// latest savepoint, without waiting for ROLLBACK.
func (s *session) abort() {
	s.status = txAborted
	s.txState = s.savepoints[len(s.savepoints)-1].txState
}

// runControl runs a statement that neither reads nor writes rows.
func (x *execution) runControl() error {
	switch p := x.plan; p.Kind {
	case sqlplan.Begin:
		x.status = txOpen
	case sqlplan.Commit:
		x.result.RolledBack = x.status == txAborted
		if x.result.RolledBack {
			x.rollback()
		} else {
			x.commit(x.session)
		}
	case sqlplan.Rollback:
		x.rollback()
	case sqlplan.Savepoint:
		if len(x.savepoints) > maxLocksOrSavepoints {
			return limitError(maxLocksOrSavepoints, "savepoints")
		}
		x.savepoints = appendCopy(x.savepoints, savepoint{p.Name, x.txState})
	case sqlplan.Release, sqlplan.RollbackTo:
		for i, point := range slices.Backward(x.savepoints) {
			switch {
			case i == 0 || point.name != p.Name:
				continue
			case p.Kind == sqlplan.Release && x.beganTransaction(i):
				x.commit(x.session)
			case p.Kind == sqlplan.Release:
				x.savepoints = x.savepoints[:i]
			default:
				x.status = txOpen // an aborted transaction becomes usable again
				x.rollbackTo(i)
			}
			return nil
		}
		return errNoSavepoint
	case sqlplan.Set:
		x.settings.set(p.Name, p.Timeout)
		if !p.Local {
			x.sessionSettings.set(p.Name, p.Timeout)
		}
	}
	return nil
}

// checkTxStatus returns an error if the transaction's status does not permit the statement. If the statement is a
// SAVEPOINT outside a transaction and has [Options.SQLite] set, checkTxStatus begins a transaction instead, as SQLite
// does.
func (s *session) checkTxStatus() error {
	switch k := s.plan.Kind; {
	case s.status == txAborted && !k.EndsAbortedState():
		return errAborted
	case s.status == txImplicit && k == sqlplan.Savepoint && s.SQLite:
		s.beginWithSavepoint(s.plan.Name)
		s.fallbackCause = errNoTransaction
	case s.status == txImplicit && k.NeedsTransaction():
		return errNoTransaction
	}
	return nil
}
