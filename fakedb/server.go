package fakedb

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"lockstep/database"
	"lockstep/lock/simenv"
	"lockstep/sim"
	"lockstep/trace"
)

// Server is a database as a node of the world.
type Server struct {
	core        *database.Engine
	connections []connection         // in order of arrival
	timers      int64                // counts the timers of statements
	clock       int64                // see StatementClock
	rows        map[string]trace.Key // as the trace has them
	set         map[string]int       // the event in which each was written last
	over        int64                // when the first time in a row is over, by the server's clock; 0: none is
}

// NewServer makes a server with a table: see [database.New].
func NewServer(table string) (*Server, error) {
	core, err := database.New(table)
	return &Server{core: core, rows: map[string]trace.Key{}, set: map[string]int{}}, err
}

// Start begins to serve, with what is committed.
func (s *Server) Start(p sim.Place) {
	s.core.Restart()
	s.connections, s.over = nil, 0
	p.Trace().SetDuty(p.Node(), trace.Duty{Kind: trace.Database, Of: trace.NoNode})
	s.show(p, true)
}

// Ends is the column of a row that says until when it lasts, in milliseconds of the server's clock.
const Ends = "ends"

func now(p sim.Place) int64 { return simenv.Epoch.UnixMilli() + p.Clock().Milliseconds() }

const (
	timerOver int32 = iota // the lease in a row ends; only the trace changes
	timerResume
	timerDeadlock
	timerTimeout
)

var timerMeanings = [...]string{timerOver: "expire", timerResume: "resume", timerDeadlock: "deadlock", timerTimeout: "block"}

// Fire handles a timer.
func (s *Server) Fire(p sim.Place, t sim.Timer) {
	if c := s.connection(s.BlockedClient(t)); c != nil {
		s.fireStatementTimer(p, c, t.Kind)
	} else if s.Meaning(t) != sim.Stale {
		s.ClockMoved(p)
	}
}

// Meaning says what a timer is for, or that it is stale.
func (s *Server) Meaning(t sim.Timer) string {
	if t.Kind == timerOver && t.Arg == s.over || s.BlockedClient(t) != trace.NoNode {
		return timerMeanings[t.Kind]
	}
	return sim.Stale
}

// EntryCount returns the number of rows, which the simulator uses to detect runaway loops.
func (s *Server) EntryCount() int { return s.core.RowCount() }

// ClockMoved tells the trace until when rows last now.
func (s *Server) ClockMoved(p sim.Place) {
	s.over = 0
	s.show(p, false)
}

// Engine returns the server's database. The caller must not change it.
func (s *Server) Engine() *database.Engine { return s.core }

// Leads reports whether the server takes writes.
func (*Server) Leads() bool { return true }

// longest is how long a row can last that ends, in milliseconds: ten years. One that ends later never does, as far as a run can tell.
const longest = 10 * 366 * 24 * 3600 * 1000

// show puts the table into the trace as it is now: somebody has written, or time has passed.
func (s *Server) show(p sim.Place, written bool) {
	t, rows, first := p.Trace(), map[string]trace.Key{}, int64(0)
	table, err := s.core.Rows()
	if err != nil {
		panic(err) // it has been made, so it can be read
	}
	for _, row := range table {
		shown, ends := keyOf(t, row)
		switch left := ends - now(p); {
		case ends == never || left > longest:
		case left > 0:
			shown.Expires = p.Now().Add(time.Duration(left) * time.Millisecond)
			if first == 0 || ends < first {
				first = ends
			}
		default:
			shown.Expires = 0 // over
			if old := s.rows[row.Name]; old.Owner != trace.NoNode && old.Text == shown.Text {
				p.EventBecause(s.set[row.Name], trace.Event{Kind: trace.Expired, Peer: old.Owner, Key: row.Name})
			}
			shown.Owner = trace.NoNode
		}
		name := row.Name
		for n := 2; rows[name].Kind != trace.NoKey; n++ { // the first column need not be unique
			name = fmt.Sprintf("%s (%d)", row.Name, n)
		}
		if rows[name] = shown; !row.Open && row.Holders != nil {
			rows[trace.RowLock(name)] = heldLock(t, row.Holders)
		}
	}
	for name, holders := range s.core.Locks() {
		rows[name] = heldLock(t, holders)
	}
	for _, name := range slices.Sorted(maps.Keys(s.rows)) {
		if _, there := rows[name]; !there {
			t.SetKey(p.Node(), name, trace.Key{})
		}
	}
	for _, name := range slices.Sorted(maps.Keys(rows)) {
		if rows[name] != s.rows[name] {
			t.SetKey(p.Node(), name, rows[name])
			if written {
				s.set[name] = t.Len() - 1
			}
		}
	}
	s.rows = rows
	if first > 0 && first != s.over {
		s.over = first
		p.After(time.Duration(first-now(p))*time.Millisecond, sim.Timer{Kind: timerOver, Arg: first}, true)
	}
}

// heldLock describes a lock on a row, on the table or on an advisory key.
func heldLock(t *trace.Trace, holders []int64) trace.Key {
	var names []string
	for _, client := range holders {
		names = append(names, t.Name(trace.Node(client)))
	}
	return trace.Key{Kind: trace.HeldLock, Text: strings.Join(names, ", "), Owner: trace.Node(holders[0]), Expires: trace.Forever}
}

// never is when a row ends that says nothing of that.
const never = -1

// keyOf is a row as a trace has it, and when it ends by the server's clock.
func keyOf(t *trace.Trace, row database.Row) (k trace.Key, ends int64) {
	k, ends = trace.Key{Kind: trace.Row, Owner: trace.NoNode, Expires: trace.Forever}, never
	if row.Open {
		k.Kind = trace.OpenRow
	}
	var said []string
	for i, v := range row.Values {
		text, isText := v.(string)
		switch {
		case v == nil:
		case row.Columns[i] == Ends:
			whole, _ := v.(int64)
			fraction, _ := v.(float64)
			ends = whole + int64(fraction)
		case isText:
			said = append(said, text)
			k.Owner = max(k.Owner, t.Whose(text))
		default:
			said = append(said, row.Columns[i]+" "+database.Literal(v))
		}
	}
	if row.Open && k.Owner == trace.NoNode {
		k.Owner = trace.Node(row.Holders[0])
	}
	k.Text = strings.Join(said, ", ")
	return k, ends
}

// Clone copies the server.
func (s *Server) Clone() sim.Node {
	c := *s
	c.core, c.connections = s.core.Clone(), slices.Clone(s.connections)
	for i := range c.connections {
		c.connections[i].pending = slices.Clone(c.connections[i].pending)
	}
	c.rows, c.set = maps.Clone(s.rows), maps.Clone(s.set)
	return &c
}

// Fingerprint covers the rows and who is connected.
func (s *Server) Fingerprint(h *sim.Hash) {
	s.Known(h)
	for _, row := range s.rows {
		if row.Expires != trace.Forever {
			h.Time(0) // it lasts until a moment
		}
	}
}
