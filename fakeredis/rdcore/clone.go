package rdcore

import (
	"maps"
	"slices"
)

// Clone gives a copy that knows nothing of the original, and nobody of it: it has no observer.
func (c *Core) Clone() *Core {
	d := &Core{keys: copied(c.keys), replica: c.replica,
		scripts: maps.Clone(c.scripts), watches: maps.Clone(c.watches), waiters: slices.Clone(c.waiters)}
	if c.channels != nil {
		d.channels = make(channels, len(c.channels))
		for channel, clients := range c.channels {
			d.channels[channel] = slices.Clone(clients)
		}
	}
	return d
}

// Keys are all keys and what is at them, as a file or another server can have them. They do not
// change.
type Keys struct{ keys map[string]*value }

// Keys copies all keys.
func (c *Core) Keys() Keys { return Keys{copied(c.keys)} }

// Load replaces all keys. Subscriptions stay. The zero Keys are none.
func (c *Core) Load(k Keys) {
	gone := slices.Sorted(maps.Keys(c.keys))
	c.keys = copied(k.keys)
	for w := range c.watches {
		c.watches[w] = true
	}
	if c.observer == nil {
		return
	}
	for _, key := range gone {
		if c.keys[key] == nil {
			c.observer.KeyDeleted(key, false)
		}
	}
	c.Show()
}

func copied(keys map[string]*value) map[string]*value {
	m := make(map[string]*value, len(keys))
	for key, v := range keys {
		w := *v
		w.hash, w.members = maps.Clone(v.hash), slices.Clone(v.members)
		m[key] = &w
	}
	return m
}
