package fakedb

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"lockstep/internal/database"
	"lockstep/internal/record/label"
	"lockstep/internal/service/simenv"
	"lockstep/sim"
	"lockstep/trace"
)

// Server is a simulated database server. It implements [sim.Node].
type Server struct {
	engine      *database.Engine
	connections []connection // open connections, oldest first
	orphans     []orphan
	lastTimerID int64 // ID most recently assigned to a statement's timers
	// statementClock is the earliest time read by the statement that ran last, in milliseconds. It is 0 if that
	// statement has not read the time.
	statementClock int64
	rows           map[string]trace.Key // rows and locks as last shown in the trace
	writeEvents    map[string]int       // number of the trace event that last wrote each row
	// nextExpiry is the time at which the most recently started expiry timer is due, in milliseconds on the server's
	// clock. It is 0 if no such timer is in effect.
	nextExpiry int64
}

// NewServer returns a server with the given table definition; see [database.New].
func NewServer(table string) (*Server, error) {
	engine, err := database.New(table)
	return &Server{engine: engine, rows: map[string]trace.Key{}, writeEvents: map[string]int{}}, err
}

// Start starts or restarts the server. Committed data is kept.
func (s *Server) Start(p sim.Handle) {
	s.engine.Restart()
	s.connections = nil
	s.orphans = nil
	s.nextExpiry = 0
	p.Trace().SetServerRole(p.Node(), trace.ServerRole{Kind: trace.Database, Of: trace.NoNode})
	s.updateTrace(p, true)
}

// ExpiryColumn is the name of the column that holds a row's expiry time, in milliseconds on the server's clock.
const ExpiryColumn = "ends"

func now(p sim.Handle) int64 { return simenv.Epoch.UnixMilli() + p.Clock().Milliseconds() }

const (
	timerExpire int32 = iota // a row's lease expires; only the trace changes
	timerResume
	timerDeadlock
	timerTimeout
	timerOrphan
	timerOrphanTimeout
)

var timerPurposes = [...]string{
	timerExpire:   "expire",
	timerResume:   label.ResumeTimer,
	timerDeadlock: label.DeadlockTimer,
	timerTimeout:  label.BlockTimer,

	timerOrphan:        label.OrphanTimer,
	timerOrphanTimeout: label.OrphanTimeoutTimer,
}

// Fire handles a timer that continues or ends a statement, or that marks the expiry of a row.
func (s *Server) Fire(p sim.Handle, t sim.Timer) {
	if o := s.orphanOf(t); o != nil {
		s.fireOrphanTimer(p, o, t.Kind)
	} else if c := s.connection(s.BlockedClient(t)); c != nil {
		s.fireStatementTimer(p, c, t.Kind)
	} else if s.TimerLabel(t) != sim.Stale {
		s.ClockMoved(p)
	}
}

// TimerLabel returns the purpose of a timer, or [sim.Stale] if the timer is obsolete.
func (s *Server) TimerLabel(t sim.Timer) string {
	if t.Kind == timerExpire && t.Arg == s.nextExpiry || s.BlockedClient(t) != trace.NoNode {
		return timerPurposes[t.Kind]
	}
	return sim.Stale
}

// EntryCount returns the number of rows, which the simulator uses to detect runaway loops.
func (s *Server) EntryCount() int { return s.engine.RowCount() }

// ClockMoved updates the expiry times of the rows in the trace after the server's clock has changed.
func (s *Server) ClockMoved(p sim.Handle) {
	s.nextExpiry = 0
	s.updateTrace(p, false)
}

// Engine returns the server's database. The caller must not change it.
func (s *Server) Engine() *database.Engine { return s.engine }

// Leads reports whether the server accepts writes, which is always true.
func (*Server) Leads() bool { return true }

// maxLeaseMillis is about ten years in milliseconds. A row with a longer lease is shown as never expiring.
const maxLeaseMillis = 10 * 366 * 24 * 3600 * 1000

// updateTrace brings the rows and locks in the trace up to date, and sets a timer for the next expiry. If isWrite is
// false, only time has passed, and s.writeEvents is left unchanged.
func (s *Server) updateTrace(p sim.Handle, isWrite bool) {
	t, rows, earliest := p.Trace(), map[string]trace.Key{}, int64(0)
	table, err := s.engine.Rows()
	if err != nil {
		panic(err) // Rows never fails
	}
	for _, row := range table {
		key, expiry := traceKey(t, row)
		switch left := expiry - now(p); {
		case expiry == noExpiry || left > maxLeaseMillis:
		case left > 0:
			key.Expires = p.Now().Add(time.Duration(left) * time.Millisecond)
			if earliest == 0 || expiry < earliest {
				earliest = expiry
			}
		default:
			key.Expires = 0 // the row's lease has already expired
			if old := s.rows[row.Name]; old.Owner != trace.NoNode && old.Text == key.Text {
				p.EventWithCause(s.writeEvents[row.Name], trace.Event{Kind: trace.Expired, Peer: old.Owner, Key: row.Name})
			}
			key.Owner = trace.NoNode
		}
		name := row.Name
		for n := 2; rows[name].Kind != trace.NoKey; n++ { // the first column need not be unique
			name = fmt.Sprintf("%s (%d)", row.Name, n)
		}
		rows[name] = key
		if !row.Open && row.Holders != nil {
			rows[label.RowLock(name)] = heldLock(t, row.Holders)
		}
	}
	for name, holders := range s.engine.Locks() {
		rows[name] = heldLock(t, holders)
	}
	for _, name := range slices.Sorted(maps.Keys(s.rows)) {
		if _, ok := rows[name]; !ok {
			t.SetKey(p.Node(), name, trace.Key{})
		}
	}
	for _, name := range slices.Sorted(maps.Keys(rows)) {
		if rows[name] != s.rows[name] {
			t.SetKey(p.Node(), name, rows[name])
			if isWrite {
				s.writeEvents[name] = t.Len() - 1
			}
		}
	}
	s.rows = rows
	if earliest > 0 && earliest != s.nextExpiry {
		s.nextExpiry = earliest
		p.After(time.Duration(earliest-now(p))*time.Millisecond, sim.Timer{Kind: timerExpire, Arg: earliest}, true)
	}
}

// heldLock returns the trace entry for a lock on a row, on the table or on an advisory key.
func heldLock(t *trace.Trace, holders []int64) trace.Key {
	var names []string
	for _, client := range holders {
		names = append(names, t.Name(trace.Node(client)))
	}
	return trace.Key{Kind: trace.HeldLock, Text: strings.Join(names, ", "), Owner: trace.Node(holders[0]), Expires: trace.Forever}
}

// noExpiry is the expiry time that traceKey returns for a row that never expires.
const noExpiry = -1

// traceKey converts a row to its form in the trace. It also returns the row's expiry time on the server's clock, or
// noExpiry.
func traceKey(t *trace.Trace, row database.Row) (k trace.Key, expiry int64) {
	k, expiry = trace.Key{Kind: trace.Row, Owner: trace.NoNode, Expires: trace.Forever}, noExpiry
	if row.Open {
		k.Kind = trace.OpenRow
	}
	var parts []string
	for i, v := range row.Values {
		text, isText := v.(string)
		switch {
		case v == nil:
		case row.Columns[i] == ExpiryColumn:
			whole, _ := v.(int64)
			fraction, _ := v.(float64)
			expiry = whole + int64(fraction)
		case isText:
			parts = append(parts, text)
			k.Owner = max(k.Owner, t.TokenOwner(text))
		default:
			parts = append(parts, row.Columns[i]+" "+database.Literal(v))
		}
	}
	if row.Open && k.Owner == trace.NoNode {
		k.Owner = trace.Node(row.Holders[0])
	}
	k.Text = strings.Join(parts, ", ")
	return k, expiry
}
