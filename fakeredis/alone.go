package fakeredis

import (
	"iter"
	"slices"

	"lockstep/fakeredis/rdcore"
	"lockstep/sim"
	"lockstep/trace"
)

// These methods support sim.Alone.

type shown struct {
	set   map[string]setting
	yield func(string, trace.Key) bool
}

func (s *shown) KeyChanged(name string, v rdcore.Key) {
	key := trace.Key{Kind: keyKinds[v.Kind], Text: v.Text, Owner: s.set[name].owner, Expires: trace.Forever}
	if v.Volatile {
		key.Expires = 0
	}
	if s.yield != nil && !s.yield(name, key) {
		s.yield = nil
	}
}
func (*shown) KeyDeleted(string, bool) {}

// Keys are all keys, in the order of their names. When they expire is left out, and only whether they do.
func (s *Server) Keys() iter.Seq2[string, trace.Key] {
	return func(yield func(string, trace.Key) bool) {
		core := s.core.Clone()
		core.SetObserver(&shown{s.set, yield})
		core.Show()
	}
}

// Lapse ends the lease of a key.
func (s *Server) Lapse(p sim.Place, key string) {
	s.enter(p)
	s.core.Do(s.now(p), "DEL", key)
}

// Known feeds h with what clients can observe of a server that is alone. Keys is the part of it that they can ask for.
func (s *Server) Known(h *sim.Hash) (keys uint64) {
	s.core.Keys().Fingerprint(h)
	keys = h.Sum()
	s.core.Fingerprint(h)
	guests := slices.Clone(s.guests)
	slices.SortFunc(guests, func(a, b *guest) int { return int(a.client - b.client) })
	for _, g := range guests {
		h.Int(int64(g.client))
		h.Int(int64(g.conn))
	}
	return keys
}
