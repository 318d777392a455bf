package rdcore

import (
	"slices"
	"strings"

	"lockstep/internal/redis"
)

// A waiter is a client that is blocked in BLPOP or a similar command.
type waiter struct {
	client int64
	argv   []string
}

// A Wakeup is the delayed reply to a blocking command.
type Wakeup struct {
	To    int64 // id of the client that was blocked
	Reply redis.Reply
}

// withTimeoutArg wraps a handler so that it accepts a timeout as its last argument. The resulting handler never blocks,
// just as a blocking command does not block inside a Redis transaction. Outside a transaction, [Core.Serve] blocks the
// client if the handler's reply is nil.
func withTimeoutArg(try handler) handler {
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

// popAny pops an element from the first non-empty list among keys. It replies with the key and the element, or with nil
// if all the lists are empty. If it first reaches a key of another type, it replies with an error.
func (s side) popAny(c *Core, keys []string) redis.Reply {
	for _, key := range keys {
		if r := s.pop(c, []string{key}); isError(r) {
			return r
		} else if r.Kind != redis.Nil {
			return arrayReply(redis.Text(key), r)
		}
	}
	return redis.Reply{}
}

// retryCommand returns the command to run for the waiter once key has an element, or nil if the waiter is not waiting
// for that key.
func (w waiter) retryCommand(key string) []string {
	switch isPop := strings.HasSuffix(strings.ToUpper(w.argv[0]), "POP"); {
	case isPop && slices.Contains(w.argv[1:len(w.argv)-1], key):
		return []string{w.argv[0], key, "0"}
	case !isPop && w.argv[1] == key:
		return w.argv
	}
	return nil
}

// wakeWaiters hands new list elements to blocked clients, longest waiting first. It runs once a whole command, script
// or transaction has finished.
func (c *Core) wakeWaiters() {
	for ; len(c.readyKeys) > 0; c.readyKeys = c.readyKeys[1:] {
		key := c.readyKeys[0]
		for _, w := range slices.Clone(c.waiters) {
			if v, argv := c.keys[key], w.retryCommand(key); argv != nil && v != nil && v.kind == ListKind {
				c.Unblock(w.client)
				reply := c.run(argv)
				c.outcome.Wakeups = append(c.outcome.Wakeups, Wakeup{w.client, reply})
			}
		}
	}
}

// Blocked reports whether a client is waiting in a blocking pop.
func (c *Core) Blocked(client int64) bool {
	return slices.ContainsFunc(c.waiters, func(w waiter) bool { return w.client == client })
}

// Unblock ends a client's wait. The Core does not track timeouts: when one elapses, the caller must call Unblock and
// send the client a nil reply.
func (c *Core) Unblock(client int64) {
	c.waiters = slices.DeleteFunc(c.waiters, func(w waiter) bool { return w.client == client })
}
