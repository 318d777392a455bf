package database

import (
	"slices"

	"lockstep/database/internal/sqlplan"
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
	s.status, s.startTime, s.savepoints = txImplicit, now, []savepoint{{txState: s.txState}}
}

func (s *session) end() {
	s.file = fileUnlocked
	s.status, s.startTime, s.savepoints, s.txState = txIdle, 0, nil, txState{settings: s.sessionSettings, sessionSettings: s.sessionSettings}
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
func (s *session) abort() { s.status, s.txState = txAborted, s.savepoints[len(s.savepoints)-1].txState }

// runControl runs a statement that neither reads nor writes rows.
func (x *execution) runControl() error {
	switch p := x.plan; p.Kind {
	case sqlplan.Begin:
		x.status = txOpen
	case sqlplan.Commit:
		if x.result.RolledBack = x.status == txAborted; x.result.RolledBack {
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
			case p.Kind == sqlplan.Release && i == 1 && x.savepoints[0].name != "":
				x.commit(x.session)
			case p.Kind == sqlplan.Release:
				x.savepoints = x.savepoints[:i]
			default:
				x.status, x.savepoints, x.txState = txOpen, x.savepoints[:i+1], point.txState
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
	case s.status == txAborted && k != sqlplan.Commit && k != sqlplan.Rollback && k != sqlplan.RollbackTo:
		return errAborted
	case s.status == txImplicit && k == sqlplan.Savepoint && s.SQLite:
		s.status, s.savepoints, s.fallbackCause = txOpen, []savepoint{{s.plan.Name, s.txState}}, errNoTransaction
	case s.status == txImplicit && (k == sqlplan.Savepoint || k == sqlplan.Release || k == sqlplan.RollbackTo || k == sqlplan.LockTable):
		return errNoTransaction
	}
	return nil
}
