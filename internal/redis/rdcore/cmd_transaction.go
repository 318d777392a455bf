package rdcore

import (
	"maps"
	"slices"

	"lockstep/internal/redis"
)

// A watch is a client's WATCH on one key.
type watch struct {
	client int64
	key    string
}

// watch implements "WATCH key [key ...]".
func (c *Core) watch(keys []string) redis.Reply {
	if c.watches == nil {
		c.watches = map[watch]bool{}
	}
	for _, key := range keys {
		c.find(key) // delete an expired key now, so that its deletion is not a conflict
		if w := (watch{c.client, key}); !c.watches[w] {
			c.watches[w] = false
		}
	}
	return redis.OK
}

// unwatch implements UNWATCH.
func (c *Core) unwatch([]string) redis.Reply {
	c.dropWatches(c.client)
	return redis.OK
}

func (c *Core) dropWatches(client int64) {
	maps.DeleteFunc(c.watches, func(w watch, _ bool) bool { return w.client == client })
}

// touch marks the watches on key as changed, even if the write left the same value.
func (c *Core) touch(key string) {
	for w := range c.watches {
		if w.key == key {
			c.watches[w] = true
		}
	}
}

// conflicts reports whether the current client's transaction must be aborted. That is the case if a watched key has
// changed or expired, or if a key listed in expected is no longer being watched.
func (c *Core) conflicts(expected []string) bool {
	for w, changed := range c.watches {
		if v := c.keys[w.key]; w.client == c.client && (changed || v != nil && v.expired(c.now)) {
			return true
		}
	}
	return slices.ContainsFunc(expected, func(key string) bool {
		_, watched := c.watches[watch{c.client, key}]
		return !watched
	})
}

// exec runs a transaction. An invalid command or a change to a watched key aborts it before any command runs. A command
// that fails at run time does not stop or undo the others. The exception is a command that uses an unsupported feature,
// after which the rest are skipped.
func (c *Core) exec(t redis.Transaction) redis.Reply {
	conflict := c.conflicts(t.Watched)
	c.dropWatches(c.client)
	for _, argv := range t.Commands {
		if _, r := c.validate(argv); redis.AsUnsupported(r) != nil {
			return r
		} else if isError(r) {
			return redis.Fail("EXECABORT Transaction discarded because of previous errors.")
		}
	}
	if conflict {
		return redis.Reply{}
	}
	var replies []redis.Reply
	for _, argv := range t.Commands {
		r := c.run(argv)
		if redis.AsUnsupported(r) != nil {
			return r
		}
		replies = append(replies, r)
	}
	return arrayReply(replies...)
}
