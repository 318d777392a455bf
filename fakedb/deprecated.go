package fakedb

import (
	"cmp"
	"iter"
	"maps"
	"slices"

	"lockstep/database"
	"lockstep/sim"
	"lockstep/trace"
)

// Deprecated: Use [ExpiryColumn].
const Ends = ExpiryColumn

// The declarations below support sim.Alone and the cloning and fingerprinting of whole simulated worlds. Lockstep itself does not
// use these features, which are kept for compatibility.

// Keys iterates over the rows and locks shown in the trace, in name order.
//
// Deprecated: Lockstep no longer uses this. To explore the states of a lock, use package check.
func (s *Server) Keys() iter.Seq2[string, trace.Key] {
	return func(yield func(string, trace.Key) bool) {
		for _, name := range slices.Sorted(maps.Keys(s.rows)) {
			if !yield(name, s.rows[name]) {
				return
			}
		}
	}
}

// Lapse expires the named row. For an uncommitted row or a lock, it disconnects the owner instead.
//
// Deprecated: Lockstep no longer uses this. To explore the states of a lock, use package check.
func (s *Server) Lapse(p sim.Place, name string) {
	if row := s.rows[name]; row.Kind.Transient() {
		s.engine.Disconnect(int64(row.Owner))
	} else {
		s.engine.Set(name, ExpiryColumn, 0)
	}
	s.updateTrace(p, true)
	s.schedule(p)
}

// Known writes the server's observable state to h. It returns the intermediate hash of the rows, which is the part that
// clients can query.
//
// Deprecated: Lockstep no longer uses this. To explore the states of a lock, use package check.
func (s *Server) Known(h *sim.Hash) (rows uint64) {
	for name, row := range s.Keys() {
		h.String(name)
		h.String(row.Text)
		h.Int(int64(row.Kind))
		h.Bool(row.Owner != trace.NoNode)
	}
	h.Int(s.engine.Writer())
	rows = h.Sum()
	h.String(s.engine.Fingerprint())
	for _, c := range slices.SortedFunc(slices.Values(s.connections), func(a, b connection) int { return cmp.Compare(a.Peer, b.Peer) }) {
		h.Int(int64(c.Peer))
		h.Int(int64(c.Conn))
		for _, st := range c.pending {
			st.Fingerprint(h)
			h.Bool(st.deferred)
			h.Bool(st.canceled)
		}
	}
	return rows
}

// Clone returns an independent copy of the server.
//
// Deprecated: Lockstep no longer uses this. To explore the states of a lock, use package check.
func (s *Server) Clone() sim.Node {
	c := *s
	c.engine, c.connections = s.engine.Clone(), slices.Clone(s.connections)
	for i := range c.connections {
		c.connections[i].pending = slices.Clone(c.connections[i].pending)
	}
	c.rows, c.writeEvents = maps.Clone(s.rows), maps.Clone(s.writeEvents)
	return &c
}

// Fingerprint writes the server's rows, connections and pending statements to h.
//
// Deprecated: Lockstep no longer uses this. To explore the states of a lock, use package check.
func (s *Server) Fingerprint(h *sim.Hash) {
	s.Known(h)
	for _, row := range s.rows {
		if row.Expires != trace.Forever {
			h.Time(0) // makes the hash depend on the current time
		}
	}
}

func (m *statement) Fingerprint(h *sim.Hash) {
	h.String(m.Text)
	h.Bool(m.NoWait)
	for _, v := range m.Values {
		h.String(database.Literal(v))
	}
}

func (m *response) Fingerprint(h *sim.Hash) { h.String(m.String()) }

func (m *deferral) Fingerprint(h *sim.Hash) { h.String(m.lockName) }

func (m *cancellation) Fingerprint(h *sim.Hash) { h.Int(int64(m.class)) }
