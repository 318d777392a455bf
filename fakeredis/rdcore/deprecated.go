package rdcore

import (
	"maps"
	"slices"
)

// Deprecated: Use [Core.RemainingTTL].
func (c *Core) Left(now int64, key string) int64 { return c.RemainingTTL(now, key) }

// Deprecated: Use [Core.HiddenState].
func (c *Core) Hidden() string { return c.HiddenState() }

// The declarations below support fingerprinting a simulated world. Lockstep's own programs do not use it. It is kept for
// compatibility and for tests that compare cores.

// A Hash accumulates a fingerprint.
//
// Deprecated: Lockstep no longer uses this. To explore the states of a lock, use package check.
type Hash interface {
	Int(v int64)
	String(s string)
}

// Fingerprint writes the keys, cached scripts, watches, blocked clients and subscriptions to h, in a deterministic
// order. It omits whether the server is a replica.
//
// Deprecated: Lockstep no longer uses this. To explore the states of a lock, use package check.
func (c *Core) Fingerprint(h Hash) {
	Keys{c.keys}.Fingerprint(h)
	h.String(c.clientState())
	h.Int(int64(len(c.channels)))
	for _, channel := range slices.Sorted(maps.Keys(c.channels)) {
		h.String(channel)
		h.Int(int64(len(c.channels[channel])))
		for _, client := range c.channels[channel] {
			h.Int(client)
		}
	}
}

// Fingerprint writes the keys and their values to h.
//
// Deprecated: Lockstep no longer uses this. To explore the states of a lock, use package check.
func (k Keys) Fingerprint(h Hash) {
	h.Int(int64(len(k.keys)))
	for _, key := range slices.Sorted(maps.Keys(k.keys)) {
		v := k.keys[key]
		h.String(key)
		h.String(v.text)
		h.Int(int64(v.kind))
		h.Int(int64(len(v.members)))
		for _, m := range v.members {
			h.String(m.name)
			h.String(formatScore(m.score))
		}
		h.Int(int64(len(v.hash)))
		for _, field := range slices.Sorted(maps.Keys(v.hash)) {
			h.String(field)
			h.String(v.hash[field])
		}
		if v.volatile {
			h.Int(1)
			h.Int(v.expires)
		} else {
			h.Int(0)
		}
	}
}
