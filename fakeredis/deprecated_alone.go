package fakeredis

import (
	"iter"
	"slices"

	"lockstep/fakeredis/rdcore"
	"lockstep/sim"
	"lockstep/trace"
)

// This file supports sim.Alone. Lockstep's own programs do not use it, and it is kept for compatibility.

type keyIterator struct {
	keyInfo map[string]keyInfo
	yield   func(string, trace.Key) bool
}

func (it *keyIterator) KeyChanged(name string, v rdcore.Key) {
	key := trace.Key{Kind: keyKinds[v.Kind], Text: v.Text, Owner: it.keyInfo[name].owner, Expires: trace.Forever}
	if v.Volatile {
		key.Expires = 0
	}
	if it.yield != nil && !it.yield(name, key) {
		it.yield = nil
	}
}
func (*keyIterator) KeyDeleted(string, bool) {}

// Keys returns an iterator over all keys, sorted by name. It reports whether each key expires, but not when.
//
// Deprecated: Lockstep no longer uses this. To explore the states of a lock, use package check.
func (s *Server) Keys() iter.Seq2[string, trace.Key] {
	return func(yield func(string, trace.Key) bool) {
		core := s.core.Clone()
		core.SetObserver(&keyIterator{s.keyInfo, yield})
		core.Show()
	}
}

// Lapse deletes a key as if its lease had ended.
//
// Deprecated: Lockstep no longer uses this. To explore the states of a lock, use package check.
func (s *Server) Lapse(p sim.Place, key string) {
	s.attach(p)
	s.core.Do(s.now(p), "DEL", key)
}

// Known writes the state that clients can observe on a standalone server to h. It writes the keys first, and returns
// the hash value at that point. It then adds the connections, subscriptions and other state.
//
// Deprecated: Lockstep no longer uses this. To explore the states of a lock, use package check.
func (s *Server) Known(h *sim.Hash) (keys uint64) {
	s.core.Keys().Fingerprint(h)
	keys = h.Sum()
	s.core.Fingerprint(h)
	conns := slices.Clone(s.conns)
	slices.SortFunc(conns, func(a, b *clientConn) int { return int(a.client - b.client) })
	for _, cc := range conns {
		h.Int(int64(cc.client))
		h.Int(int64(cc.conn))
	}
	return keys
}
