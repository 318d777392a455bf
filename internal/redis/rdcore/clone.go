package rdcore

import (
	"maps"
	"slices"
)

// Clone returns an independent copy of c without an observer or tracer.
func (c *Core) Clone() *Core {
	d := &Core{keys: cloneKeys(c.keys), replica: c.replica,
		scripts: maps.Clone(c.scripts), watches: maps.Clone(c.watches), waiters: slices.Clone(c.waiters)}
	if c.channels != nil {
		d.channels = make(subscriberMap, len(c.channels))
		for channel, clients := range c.channels {
			d.channels[channel] = slices.Clone(clients)
		}
	}
	return d
}

// Keys is an immutable snapshot of all keys and values, for persistence or replication. The zero value is empty.
type Keys struct{ keys map[string]*value }

// Keys returns a snapshot of all keys.
func (c *Core) Keys() Keys { return Keys{cloneKeys(c.keys)} }

// Load replaces all keys with those of a snapshot. Every watched key counts as changed. Subscriptions are unaffected.
func (c *Core) Load(k Keys) {
	oldKeys := slices.Sorted(maps.Keys(c.keys))
	c.keys = cloneKeys(k.keys)
	for w := range c.watches {
		c.watches[w] = true
	}
	if c.observer == nil {
		return
	}
	for _, key := range oldKeys {
		if c.keys[key] == nil {
			c.observer.KeyDeleted(key, false)
		}
	}
	c.Show()
}

func cloneKeys(keys map[string]*value) map[string]*value {
	m := make(map[string]*value, len(keys))
	for key, v := range keys {
		w := *v
		w.hash, w.members = maps.Clone(v.hash), slices.Clone(v.members)
		m[key] = &w
	}
	return m
}
