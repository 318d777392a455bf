package rdcore

import (
	"fmt"
	"maps"
	"slices"
)

// Hash takes in a fingerprint, value by value.
type Hash interface {
	Int(v int64)
	String(s string)
}

// Fingerprint feeds h with all that clients can observe now or ever: the same values in the same
// order for two cores that no client can tell apart.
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

// Fingerprint covers the keys alone.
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

// clientState encodes the cached scripts, watches and blocked clients. Package fmt sorts the keys of a map.
func (c *Core) clientState() string {
	state := fmt.Sprint(slices.Sorted(maps.Keys(c.scripts)))
	if len(c.watches) > 0 {
		state += fmt.Sprintf("%#v", c.watches)
	}
	for _, w := range c.waiters {
		state += fmt.Sprintf("%d%q", w.client, w.words)
	}
	return state
}

// Hidden encodes what clients can observe beyond subscriptions and the texts of [Core.All]. That includes the kinds of
// values and the boundaries of their members.
func (c *Core) Hidden() string {
	state := []byte(c.clientState())
	for _, key := range slices.Sorted(maps.Keys(c.keys)) {
		v := c.keys[key]
		state = fmt.Appendf(state, " %v %q", v.kind, v.hash)
		for _, m := range v.members {
			state = fmt.Appendf(state, " %d", len(m.name))
		}
	}
	return string(state)
}
