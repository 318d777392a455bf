package rdcore

import (
	"slices"
	"strings"

	"lockstep/redis"
)

// waiter is a client that is blocked in BLPOP or one of its relatives.
type waiter struct {
	client int64
	words  []string
}

// Wakeup is the reply to a command that had blocked.
type Wakeup struct {
	To    int64
	Reply redis.Reply
}

// blocking adds a final timeout argument to a command. The result never blocks by itself, which is also how Redis
// runs it in a transaction; [Core.Serve] turns its nil reply into a wait.
func blocking(try handler) handler {
	return func(c *Core, args []string) redis.Reply {
		switch seconds, ok := parseScore(args[len(args)-1]); {
		case !ok:
			return redis.Fail("ERR timeout is not a float or out of range")
		case seconds < 0:
			return redis.Fail("ERR timeout is negative")
		}
		return try(c, args[:len(args)-1])
	}
}

// popAny pops from the first of several lists that has an element.
func (s side) popAny(c *Core, keys []string) redis.Reply {
	for _, key := range keys {
		if r := s.pop(c, []string{key}); failed(r) {
			return r
		} else if r.Kind != redis.Nil {
			return array(redis.Text(key), r)
		}
	}
	return redis.Reply{}
}

// retry returns the command that serves the waiter from a key, or nil if it does not wait for that key.
func (w waiter) retry(key string) []string {
	switch pops := strings.HasSuffix(strings.ToUpper(w.words[0]), "POP"); {
	case pops && slices.Contains(w.words[1:len(w.words)-1], key):
		return []string{w.words[0], key, "0"}
	case !pops && w.words[1] == key:
		return w.words
	}
	return nil
}

// wakeWaiters hands new list elements to blocked clients, longest waiting first. It runs once a whole command, script
// or transaction has finished.
func (c *Core) wakeWaiters() {
	for ; len(c.ready) > 0; c.ready = c.ready[1:] {
		key := c.ready[0]
		for _, w := range slices.Clone(c.waiters) {
			if v, words := c.keys[key], w.retry(key); words != nil && v != nil && v.kind == ListKind {
				c.Unblock(w.client)
				reply := c.run(words)
				c.outcome.Wakeups = append(c.outcome.Wakeups, Wakeup{w.client, reply})
			}
		}
	}
}

// Blocked reports whether a client is waiting for a list.
func (c *Core) Blocked(client int64) bool {
	return slices.ContainsFunc(c.waiters, func(w waiter) bool { return w.client == client })
}

// Unblock ends a client's wait. The caller keeps the timer, and replies with nil when it fires.
func (c *Core) Unblock(client int64) {
	c.waiters = slices.DeleteFunc(c.waiters, func(w waiter) bool { return w.client == client })
}
