package fakedb

import (
	"cmp"
	"iter"
	"maps"
	"slices"

	"lockstep/sim"
	"lockstep/trace"
)

// These methods support sim.Alone.

// Keys are all rows, in the order of their names.
func (s *Server) Keys() iter.Seq2[string, trace.Key] {
	return func(yield func(string, trace.Key) bool) {
		for _, name := range slices.Sorted(maps.Keys(s.rows)) {
			if !yield(name, s.rows[name]) {
				return
			}
		}
	}
}

// Lapse ends the time of a row, or the connection whose transaction it is in.
func (s *Server) Lapse(p sim.Place, name string) {
	if row := s.rows[name]; row.Kind.Transient() {
		s.core.Leave(int64(row.Owner))
	} else {
		s.core.Set(name, Ends, 0)
	}
	s.show(p, true)
	s.schedule(p)
}

// Known feeds h with what clients can observe. Rows is the part of it that they can ask for.
func (s *Server) Known(h *sim.Hash) (rows uint64) {
	for name, row := range s.Keys() {
		h.String(name)
		h.String(row.Text)
		h.Int(int64(row.Kind))
		h.Bool(row.Owner != trace.NoNode)
	}
	h.Int(s.core.Writer())
	rows = h.Sum()
	h.String(s.core.Fingerprint())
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
