package database

import (
	"slices"
	"strings"

	"lockstep/internal/database/sqlclient"
	"lockstep/internal/database/sqlplan"
)

// This file runs the statements that have [Options.SQLiteOnly] set. Each statement takes one step and never waits.
// Sessions lock the whole database, as SQLite does with a rollback journal; see https://www.sqlite.org/lockingv3.html.

// fileLock is the level of a session's lock on the whole database. The level never decreases during a transaction.
type fileLock uint8

const (
	fileUnlocked fileLock = iota
	fileShared            // held by readers; no other session can commit a write
	fileReserved          // held by the only session that may write
	// fileExclusive keeps other sessions from starting to read. After a COMMIT has failed with ErrBusy, it coexists
	// with the shared locks of earlier readers, like SQLite's PENDING lock.
	fileExclusive
)

// The errors that SQLite reports for a misplaced BEGIN, COMMIT or ROLLBACK.
const (
	errNestedBegin       Error = "cannot start a transaction within a transaction"
	errNothingToCommit   Error = "cannot commit - no transaction is active"
	errNothingToRollBack Error = "cannot rollback - no transaction is active"
)

// sqliteOutcome is the outcome of running a statement on SQLite. A statement that fails may keep some of its changes,
// as "INSERT OR FAIL" does.
type sqliteOutcome struct {
	sqlclient.Result
	err        error
	contents   [][]any // rows of the table after the statement
	sequence   int64   // highest AUTOINCREMENT value after the statement
	rolledBack bool    // the transaction was rolled back, as by "INSERT OR ROLLBACK"
}

// runSQLite runs a statement that has [Options.SQLiteOnly] set. The returned step is always done.
func (e *Engine) runSQLite(s *session, now int64, st Statement) Step {
	plan, err := e.sql.planSQLite(st.Text, len(st.Values))
	s.statement = statement{Statement: st, plan: plan, started: now}
	x := e.newExecution(s, now)
	switch {
	case err != nil:
	case plan.Kind == sqlplan.Verbatim:
		x.step.UsesRowID = plan.UsesRowID
		err = x.runSQLiteQuery()
	default:
		err = x.runSQLiteControl()
	}
	hasWorkToCommit := err == nil || len(s.writes) > 0 // a statement that fails may keep some changes; see sqliteOutcome
	if s.status == txImplicit && hasWorkToCommit && x.commitFile() != nil {
		err = ErrBusy
	}
	if s.status == txImplicit { // the statement failed, or its commit did
		s.rollback()
	}
	x.step.Done = true
	x.step.Clock = s.clock
	x.step.Err = toRejection(err)
	if err == nil {
		x.step.Result = s.result
	} else {
		x.step.Written = nil
	}
	s.statement = (statement{})
	if s.status == txIdle {
		e.Disconnect(s.client)
	}
	return x.step
}

// maxOtherFileLock returns the highest lock level that any other session holds.
func (x *execution) maxOtherFileLock() (level fileLock) {
	for _, other := range x.sessions {
		if other != x.session {
			level = max(level, other.file)
		}
	}
	return level
}

// lockFile raises the session's lock to the level that its statement needs. It returns ErrBusy if another session holds
// a conflicting lock.
func (x *execution) lockFile() error {
	var level, conflict fileLock
	switch x.plan.TableLock {
	case sqlplan.AccessShare:
		level, conflict = fileShared, fileExclusive
	case sqlplan.Exclusive:
		level, conflict = fileReserved, fileReserved
	case sqlplan.AccessExclusive:
		level, conflict = fileExclusive, fileShared
	}
	if level > x.file && x.maxOtherFileLock() >= conflict {
		return ErrBusy
	}
	x.file = max(x.file, level)
	return nil
}

// commitFile commits the transaction. If the session holds a write lock and another session holds a shared lock,
// commitFile returns ErrBusy and leaves the transaction open.
func (x *execution) commitFile() error {
	if x.file >= fileReserved {
		x.file = fileExclusive
		if x.maxOtherFileLock() != fileUnlocked {
			return ErrBusy
		}
	}
	x.sequence = max(x.sequence, x.pendingSequence)
	x.commit(x.session)
	return nil
}

func (x *execution) runSQLiteQuery() error {
	if err := x.lockFile(); err != nil {
		return err
	}
	before := x.visibleRows()
	out, err := x.sql.evaluateSQLite(x, before, max(x.sequence, x.pendingSequence))
	switch {
	case err != nil:
		return err
	case out.rolledBack:
		x.rollback()
		return out.err
	}
	if x.plan.TableLock == sqlplan.Exclusive {
		x.pendingSequence = out.sequence
	}
	if err := x.applyVerbatim(before, out.Result, out.contents); err != nil {
		return err
	}
	return out.err
}

func (x *execution) runSQLiteControl() error {
	switch open := x.status == txOpen; x.plan.Kind {
	case sqlplan.Begin:
		if x.file < fileReserved && x.lockFile() != nil { // SQLite takes the lock before it checks for an open transaction
			return ErrBusy
		}
		if open {
			return errNestedBegin
		}
		x.status = txOpen
	case sqlplan.Commit:
		if !open {
			return errNothingToCommit
		}
		return x.commitFile()
	case sqlplan.Rollback:
		if !open {
			return errNothingToRollBack
		}
		x.rollback()
	case sqlplan.Savepoint:
		if !open {
			x.beginWithSavepoint(x.plan.Name)
		}
		return x.runControl()
	default:
		return x.releaseOrRollbackTo()
	}
	return nil
}

// releaseOrRollbackTo runs a RELEASE or ROLLBACK TO statement. Releasing the savepoint that began the transaction
// commits the transaction.
func (x *execution) releaseOrRollbackTo() error {
	for i, point := range slices.Backward(x.savepoints) {
		switch {
		case i == 0 || !strings.EqualFold(point.name, x.plan.Name):
			continue
		case x.plan.Kind == sqlplan.RollbackTo:
			x.rollbackTo(i)
		case x.beganTransaction(i):
			return x.commitFile()
		default:
			x.savepoints = x.savepoints[:i]
		}
		return nil
	}
	return Error("no such savepoint: " + x.plan.Name)
}
