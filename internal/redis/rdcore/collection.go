package rdcore

import (
	"slices"

	"lockstep/internal/redis"
)

// Kind is the type of a value.
type Kind uint8

const (
	StringKind Kind = iota
	HashKind
	ListKind
	SetKind
	SortedSetKind
)

// String returns the name that TYPE reports.
func (k Kind) String() string { return [...]string{"string", "hash", "list", "set", "zset"}[k] }

// A member is an element of a list, set or sorted set. Sets and sorted sets are ordered by score, then by name.
type member struct {
	name  string
	score float64 // 0 except in a sorted set
}

type handler = func(c *Core, args []string) redis.Reply

// withValue calls f with the value at key and returns f's reply, or a WRONGTYPE error if the value has another kind.
// For a missing key, f receives an empty value, which is not stored unless f passes it to commit.
func (c *Core) withValue(kind Kind, key string, f func(*value) redis.Reply) redis.Reply {
	v := c.find(key)
	if v == nil {
		v = &value{kind: kind}
	}
	if v.kind != kind {
		return redis.Fail(redis.ErrWrongType)
	}
	return f(v)
}

// commit stores the changed collection v at the key args[0], or deletes the key if v is empty. It also propagates the
// command, given by name and args, to the replicas.
func (c *Core) commit(v *value, name string, args ...string) {
	c.propagate(append([]string{name}, args...)...)
	if len(v.members) == 0 {
		c.deleteKey(args[0], false)
		return
	}
	c.keys[args[0]] = v
	c.notifyChanged(args[0], v)
}

func (v *value) index(name string) int {
	return slices.IndexFunc(v.members, func(m member) bool { return m.name == name })
}

// cardinality returns the handler for LLEN, SCARD or ZCARD, depending on kind.
func cardinality(kind Kind) handler {
	return func(c *Core, args []string) redis.Reply {
		return c.withValue(kind, args[0], func(v *value) redis.Reply { return intReply(len(v.members)) })
	}
}

// removeMembers returns the handler for SREM or ZREM, depending on kind.
func removeMembers(kind Kind, name string) handler {
	return func(c *Core, args []string) redis.Reply {
		return c.withValue(kind, args[0], func(v *value) redis.Reply {
			before := len(v.members)
			v.members = slices.DeleteFunc(v.members, func(m member) bool { return slices.Contains(args[1:], m.name) })
			if len(v.members) < before {
				c.commit(v, name, args...)
			}
			return intReply(before - len(v.members))
		})
	}
}

// A selector returns the bounds of a half-open range of members.
type selector func([]member) (from, to int)

// parseIndexRange parses an inclusive range of indexes. Negative indexes count from the end.
func parseIndexRange(first, last string) (selector, redis.Error) {
	start, ok1 := parseInt(first)
	stop, ok2 := parseInt(last)
	if !ok1 || !ok2 {
		return nil, errNotInteger
	}
	return func(members []member) (int, int) {
		n := len(members)
		from, to := max(resolveIndex(start, n), 0), min(resolveIndex(stop, n), int64(n-1))
		if from > to {
			return 0, 0
		}
		return int(from), int(to + 1)
	}, ""
}

func resolveIndex(index int64, length int) int64 {
	if index < 0 {
		return index + int64(length)
	}
	return index
}

// withRange is like withValue for commands whose arguments are "key start stop".
func (c *Core) withRange(kind Kind, parse rangeParser, args []string, f func(v *value, from, to int) redis.Reply) redis.Reply {
	pick, err := parse(args[1], args[2])
	if err != "" {
		return redis.Fail(err)
	}
	return c.withValue(kind, args[0], func(v *value) redis.Reply {
		from, to := pick(v.members)
		return f(v, from, to)
	})
}

type rangeParser func(first, last string) (selector, redis.Error)

func intReply(n int) redis.Reply { return redis.Number(int64(n)) }

func arrayReply(items ...redis.Reply) redis.Reply {
	return redis.Reply{Kind: redis.Array, Items: items}
}

func membersReply(members []member, withScores bool) redis.Reply {
	var items []redis.Reply
	for _, m := range members {
		items = append(items, redis.Text(m.name))
		if withScores {
			items = append(items, redis.Text(formatScore(m.score)))
		}
	}
	return arrayReply(items...)
}
