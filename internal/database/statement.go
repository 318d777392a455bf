package database

import (
	"fmt"
	"slices"

	"lockstep/internal/database/sqlclient"
	"lockstep/internal/database/sqlplan"
)

// Limits on untrusted statements.
const (
	// maxInterruptChecks limits the work in one step of a statement. SQLite checks for an interrupt after each row and
	// every 1000 instructions, and a step may use this many checks plus checksPerRow for each row.
	maxInterruptChecks = 500
	checksPerRow       = 4    // additional interrupt checks per row of the table
	maxResultRows      = 100  // rows that a statement returns or inserts
	maxTableRows       = 5000 // rows visible to one transaction
	// maxLocksOrSavepoints limits the number of savepoints in a session, and the number of locks that a session may
	// hold when it takes an advisory lock.
	maxLocksOrSavepoints = 1000
)

func limitError(limit int, what string) error {
	return &sqlplan.Error{Message: fmt.Sprintf("more than %d %s", limit, what)}
}

type phase uint8

const (
	phaseStart  phase = iota // lock the table and, if needed, take a snapshot and find the rows to lock
	phaseLock                // lock the rows of a SELECT … FOR UPDATE
	phaseRead                // compute the result, find the rows to write, or run a control statement
	phaseWrite               // write the rows one by one
	phaseCommit              // the work is done, apart from an automatic commit
)

// statement holds the progress of a running statement. Its plan is nil between statements.
type statement struct {
	Statement
	plan          *sqlplan.Plan
	started       int64
	clock         int64 // earliest time that the statement has read; see Step.Clock
	initialState  txState
	phase         phase
	fallbackCause error // why the statement fell back to SQLite; see Step.Dialect

	snapshot        rowSet
	pendingRows     []*row
	limit           int64  // maximum number of rows to lock; negative for no limit
	locked          rowSet // locked rows, numbered in locking order
	writtenIDs      []int64
	advisoryResults []any // results of the advisory lock calls so far
	result          sqlclient.Result

	awaited lockRequest
	granted bool
}

// execution holds the state of a statement while it takes one step.
type execution struct {
	*Engine
	*session
	now      int64
	reserved lockRequest // lock that the statement awaited before this step, if any
	budget   int         // remaining interrupt checks; see maxInterruptChecks
	// mustPause is set when the statement reaches a point at which other sessions may run. The step then ends before it
	// handles another row or takes another advisory lock.
	mustPause     bool
	advisoryCalls int // number of advisory lock calls in this step
	step          Step
}

func (e *Engine) newExecution(s *session, now int64) *execution {
	return &execution{Engine: e, session: s, now: now, reserved: s.awaited, budget: maxInterruptChecks + checksPerRow*len(e.rows)}
}

// run continues until the statement is done, blocks, or reaches a point at which PostgreSQL lets other sessions
// interleave.
func (x *execution) run() error {
	phases := [...]func() error{
		phaseStart: x.start,
		phaseLock:  x.lockRows,
		phaseRead:  x.read,
		phaseWrite: x.writeRows,
	}
	for ; x.phase < phaseCommit; x.phase++ {
		if err := phases[x.phase](); err != nil {
			return err
		}
	}
	if x.pausesBeforeCommit() {
		x.snapshot, x.locked, x.writtenIDs = nil, nil, nil
		return errPaused
	}
	return nil
}

// pausesBeforeCommit reports whether the automatic commit takes a step of its own, so that other sessions can encounter
// the statement's locks. Without [Options.Stepwise], only a statement that has changed several rows pauses here.
func (x *execution) pausesBeforeCommit() bool {
	if !x.mustPause || x.status != txImplicit {
		return false
	}
	showsLocks := x.Stepwise || x.result.Changed > 1
	return showsLocks && slices.ContainsFunc(x.locks, lockRequest.isSignificant)
}

func (x *execution) visibleRows() rowSet { return x.rows.apply(x.writes) }

func (x *execution) start() error {
	if err := x.checkTxStatus(); err != nil {
		return err
	}
	if err := x.checkStrict(); err != nil {
		return err
	}
	if mode := x.tableMode(); mode != sqlplan.NoLock {
		if err := x.lock(lockRequest{mode: mode}, !x.plan.NoWait); err != nil {
			return err
		}
	}
	if err := x.checkDialect(); err != nil {
		return err
	}
	if x.plan.ReadsSnapshot {
		x.snapshot = x.visibleRows()
	}
	l := x.plan.Locking
	if l == nil {
		return nil
	}
	x.limit = -1
	if l.Limit != nil {
		r, err := x.query(l.Limit)
		if err != nil {
			return err
		}
		if n, ok := r.Rows[0][0].(int64); ok {
			x.limit = n
		}
	}
	visible := x.visibleRows()
	found, err := x.sql.evaluate(x, l.Scan, map[string]rowSet{sqlplan.Snapshot: visible}, "")
	for _, values := range found.Rows {
		if r := visible.find(lastColumnInt(values)); r != nil {
			x.pendingRows = append(x.pendingRows, r)
			x.mustPause = true
		}
	}
	return err
}

// lastColumnInt returns the integer in the last column of a result row, or 0 if that column holds no integer. Queries
// return row IDs there.
func lastColumnInt(values []any) int64 {
	id, _ := values[len(values)-1].(int64)
	return id
}

func (x *execution) contents(target, proposed rowSet) map[string]rowSet {
	return map[string]rowSet{sqlplan.Snapshot: x.snapshot, sqlplan.Locked: x.locked, sqlplan.Target: target, sqlplan.Proposed: proposed}
}

func (x *execution) query(q sqlplan.Query, target ...*row) (sqlclient.Result, error) {
	return x.sql.evaluate(x, q, x.contents(target, nil), "")
}

// lockLatest locks a row and returns its latest version, or nil if it has been deleted.
func (x *execution) lockLatest(id int64, mode sqlplan.Mode, mayWait bool) (*row, error) {
	latest := x.visibleRows().find(id)
	if latest == nil {
		return nil, nil
	}
	return latest, x.lock(lockRequest{resource{kind: rowLock, id: id}, mode}, mayWait)
}

// eachRow calls handle for the pending rows, one per step. If handle returns errBlocked, it is called again for the
// same row when the statement resumes.
func (x *execution) eachRow(handle func(*row) error) error {
	for len(x.pendingRows) > 0 {
		if x.mustPause {
			return errPaused
		}
		if err := handle(x.pendingRows[0]); err != nil {
			return err
		}
		x.pendingRows = x.pendingRows[1:]
		x.mustPause = true
	}
	return nil
}

// lockRows locks the rows of a SELECT … FOR UPDATE. As in PostgreSQL, a row stays locked even if its latest version no
// longer qualifies.
func (x *execution) lockRows() error {
	if x.limit == 0 {
		x.pendingRows = nil
	}
	return x.eachRow(func(candidate *row) error {
		l := x.plan.Locking
		mayWait := !l.NoWait && !l.SkipLocked
		latest, err := x.lockLatest(candidate.id, l.Mode, mayWait)
		skipped := err == ErrLockNotAvailable && l.SkipLocked
		if latest == nil || skipped {
			return nil
		}
		if err != nil {
			return err
		}
		r, err := x.query(l.Recheck, latest)
		if len(r.Rows) > 0 {
			x.locked = appendCopy(x.locked, &row{id: int64(len(x.locked)), values: latest.values})
		}
		if int64(len(x.locked)) == x.limit {
			x.pendingRows = x.pendingRows[:1] // make this row the last; eachRow removes it
		}
		return err
	})
}

func (x *execution) read() (err error) {
	switch x.plan.Kind {
	case sqlplan.Select:
		return x.appendResult(x.plan.Main)
	case sqlplan.Verbatim:
		return x.runVerbatim()
	case sqlplan.Insert:
		err = x.proposeRows()
	case sqlplan.Update, sqlplan.Delete:
		err = x.findTargets()
	default:
		return x.runControl()
	}
	// Pause before a write that depends on a subquery, because the table may change in between.
	if x.plan.ReadsSnapshot && len(x.pendingRows) > 0 {
		x.mustPause = true
	}
	if err == nil {
		err = x.appendResult(x.plan.Returning)
	}
	return err
}

// appendResult adds the rows of q, unless q is nil, to the statement's result.
func (x *execution) appendResult(q sqlplan.Query, target ...*row) error {
	if q == nil {
		return nil
	}
	r, err := x.query(q, target...)
	x.result.Columns = r.Columns
	if len(x.result.Rows)+len(r.Rows) > maxResultRows {
		return limitError(maxResultRows, "rows")
	}
	if err != nil {
		return err
	}
	for _, values := range r.Rows {
		x.result.Rows = appendCopy(x.result.Rows, normalizeValues(values))
	}
	return nil
}

// findTargets sets x.pendingRows to the rows that an UPDATE or DELETE matches in its snapshot.
func (x *execution) findTargets() error {
	rows := x.visibleRows()
	if x.plan.ReadsSnapshot {
		rows = x.snapshot
	}
	x.pendingRows = nil
	for _, r := range rows {
		if next, err := x.nextVersion(r, nil); err != nil {
			return err
		} else if next != nil {
			x.pendingRows = append(x.pendingRows, r)
		}
	}
	slices.SortStableFunc(x.pendingRows, x.compareByKey)
	if !x.plan.ReadsSnapshot && !x.Stepwise {
		x.step.Matched = len(x.pendingRows)
	}
	takesShortcut := len(x.pendingRows) == 1 && !x.Stepwise // see Step.Matched
	if len(x.pendingRows) > 0 && !takesShortcut {
		x.mustPause = true
	}
	return nil
}

// readClock records that a SQL function has read the time t, and returns t.
func (x *execution) readClock(t int64) int64 {
	if x.clock == 0 || t < x.clock {
		x.clock = t
	}
	return t
}
