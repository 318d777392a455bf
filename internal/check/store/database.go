package store

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"lockstep/internal/database"
)

// sqlServer is the model of a database server. Each Serve operation runs one step of a statement, and the request stays
// pending until a step produces a reply.
type sqlServer struct {
	engine *database.Engine
	// matchedRows records, for each UPDATE and DELETE that sets [database.Step.Matched], whether it has ever matched
	// exactly one row (bit 0) or several rows (bit 1). All states share the map.
	matchedRows   map[*Request]uint8
	reusesSerials bool
}

// Reduction: reused serials.
//
// Invariant: if the recipe's source cannot read a serial column, the column takes the lowest free number. A loop of
// failed inserts then returns to an earlier state.
//
// Soundness: the numbers remain unique, and nothing else about them is observed. A statement that is put together at
// run time and does read the column makes the check inconclusive.
//
// Tests: TestSerialsThatAreReadKeepGrowing.

// NewDatabase returns a model of PostgreSQL at READ COMMITTED, for a recipe with the given table and source text.
func NewDatabase(table, source string, lease time.Duration) (*Model, error) {
	engine, err := database.New(table)
	if !database.Available || err != nil {
		return nil, err
	}
	s := &sqlServer{engine, map[*Request]uint8{}, !engine.ReadsSerial(strings.Replace(source, table, "", 1))}
	if s.reusesSerials {
		engine.ReuseSerials()
	}
	return newModel(s, lease), nil
}

func (s *sqlServer) clone() server {
	return &sqlServer{s.engine.Clone(), s.matchedRows, s.reusesSerials}
}

// Wait returns the lock wait of a session's SQL statement, or nil if the statement is not waiting.
func (s *State) Wait(session int32) *database.Wait {
	if db, ok := s.server.(*sqlServer); ok {
		return db.engine.Wait(int64(session), s.now)
	}
	return nil
}

// Running reports whether a session has a SQL statement that has started but not finished.
func (s *State) Running(session int32) bool {
	db, ok := s.server.(*sqlServer)
	return ok && db.engine.Running(int64(session))
}

// InTransaction reports whether a session has an open SQL transaction.
func (s *State) InTransaction(session int32) bool {
	db, ok := s.server.(*sqlServer)
	return ok && slices.Contains(db.engine.ClientsInTransaction(), int64(session))
}

// CanOrphan reports whether a session has a waiting SQL statement that could take effect after its connection closes.
func (s *State) CanOrphan(session int32) bool {
	db, ok := s.server.(*sqlServer)
	return ok && db.engine.CanOrphan(int64(session))
}

// ReadyOrphan returns the session of a SQL statement that has outlived its connection and can continue, and whether
// there is one.
func (s *State) ReadyOrphan() (int32, bool) {
	db, ok := s.server.(*sqlServer)
	if !ok {
		return 0, false
	}
	id, ready := db.engine.ReadyOrphan()
	return int32(database.ClientOf(id)), ready
}

func (s *sqlServer) apply(op Op, from *State, e *Effect) {
	var step database.Step
	switch session, wait := int64(op.Session), from.Wait(op.Session); op.Kind {
	case Disconnect, EndSession:
		s.engine.Disconnect(session)
	case Orphan:
		s.engine.Orphan(session)
	case ResumeOrphan:
		id, _ := s.engine.ReadyOrphan()
		step = s.engine.ResumeOrphan(id, from.now)
		step.Done = false // there is no connection for a reply
	case Failover:
		s.engine.Restart()
	case Cancel:
		step = s.engine.Interrupt(session, database.ErrCanceled)
	case TimeOut:
		step = s.engine.Interrupt(session, wait.Timeout)
	case Serve:
		switch r := op.Request; {
		case !s.engine.Running(session):
			step = s.engine.Start(session, from.now, database.Statement{Text: r.SQL, Values: r.Values, Options: r.Options})
		case wait != nil && wait.Deadlock:
			step = s.engine.Interrupt(session, database.ErrDeadlock)
		default:
			step = s.engine.Resume(session, from.now)
		}
		e.Unmodelled = s.unmodelledFeature(op.Request, step)
	}
	if step.Clock != 0 {
		e.ClockLag = time.Duration(from.now-step.Clock) * time.Millisecond
	}
	e.ReadsClock = step.Clock != 0
	e.clock = step.Clock
	e.writtenSubjects = step.Written
	if step.Done {
		e.Reply = &Message{SQL: step.Result, Err: step.Err}
	}
}

// unmodelledFeature returns a description of any behavior of a statement that the model may miss, or "" if there is
// none.
func (s *sqlServer) unmodelledFeature(r *Request, step database.Step) string {
	const oneRowAndSeveral = 1<<0 | 1<<1
	s.matchedRows[r] |= uint8(min(step.Matched, 2))
	switch {
	case step.Dialect != "":
		return "SQL that runs as in SQLite (" + step.Dialect + ")"
	case step.UsesRowID:
		return "rowid"
	case s.matchedRows[r] == oneRowAndSeveral:
		return "an UPDATE or DELETE that matches sometimes one row and sometimes several"
	case !r.Options.Stepwise && database.ProbesLocks(r.SQL), s.reusesSerials && s.engine.ReadsSerial(r.SQL):
		return "a keyword or column name that is put together at run time"
	}
	return ""
}

func (s *sqlServer) inspect() ([]Record, string) { return RowRecords(s.engine), s.engine.Fingerprint() }

// formatLiterals formats rows as SQL literals, so that they can be searched for timestamps.
func formatLiterals(rows ...[]any) (text string) {
	for _, row := range rows {
		for _, v := range row {
			text += database.Literal(v) + ", "
		}
	}
	return text
}

// RowRecords returns the records of a database: one for each group of rows with the same subject, and one for each
// session that holds database locks.
func RowRecords(engine *database.Engine) (records []Record) {
	rows, _ := engine.Rows()
	for _, row := range rows {
		value := formatLiterals(row.Values)
		if i := Find(records, row.Subject); i >= 0 {
			records[i].Value += value
			records[i].Composite = true
		} else {
			records = append(records, Record{Name: row.Subject, Subject: row.Subject, Value: value})
		}
	}
	for _, session := range engine.Lockers() {
		records = append(records, Record{Name: fmt.Sprintf("(locks of session %d)", session), Kind: Transaction, Session: int(session)})
	}
	return records
}

// MarkStalled marks a write as [Outdated] if its timestamp was computed from an old clock reading and has already
// expired. This happens in a transaction, where now() is the time of BEGIN. clock is the statement's reading in Unix
// milliseconds, or 0 if it did not read the clock.
func MarkStalled(changes []Change, clock, now int64, lease time.Duration) {
	for i, c := range changes {
		at := latestTimestamp(c.Value)
		pastExpiry := clock < at && at <= now
		staleStart := clock == at && at < now-lease.Milliseconds()
		outdated := pastExpiry || staleStart
		if c.Type == Written && clock != 0 && outdated {
			changes[i].Type = Outdated
		}
	}
}
