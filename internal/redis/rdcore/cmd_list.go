package rdcore

import (
	"slices"
	"strings"

	"lockstep/internal/redis"
)

// A side is one end of a list. Its value is the prefix of the command names for that end, as in LPUSH and RPUSH.
type side string

const (
	left  side = "L"
	right side = "R"
)

var sides = map[string]side{"LEFT": left, "RIGHT": right}

const errNotPositive redis.Error = "ERR value is out of range, must be positive"

// peek returns up to n members, starting at this end.
func (s side) peek(v *value, n int64) []member {
	k := int(min(n, int64(len(v.members))))
	if s == left {
		return slices.Clone(v.members[:k])
	}
	members := slices.Clone(v.members[len(v.members)-k:])
	slices.Reverse(members)
	return members
}

// take removes and returns up to n members, starting at this end.
func (s side) take(v *value, n int64) []member {
	members := s.peek(v, n)
	if s == left {
		v.members = v.members[len(members):]
	} else {
		v.members = v.members[:len(v.members)-len(members)]
	}
	return members
}

// push implements "LPUSH key element [element ...]", or RPUSH if s is right.
func (s side) push(c *Core, args []string) redis.Reply {
	return c.withValue(ListKind, args[0], func(v *value) redis.Reply {
		for _, name := range args[1:] {
			at := len(v.members)
			if s == left {
				at = 0
			}
			v.members = slices.Insert(v.members, at, member{name: name})
		}
		c.commit(v, string(s)+"PUSH", args...)
		return intReply(len(v.members))
	})
}

// pop implements "LPOP key [count]", or RPOP if s is right.
func (s side) pop(c *Core, args []string) redis.Reply {
	name := string(s) + "POP"
	if len(args) > 2 {
		return arityError(name)
	}
	n, ok := optionalCount(args[1:])
	if !ok {
		return redis.Fail(errNotPositive)
	}
	return c.withValue(ListKind, args[0], func(v *value) redis.Reply {
		if len(v.members) == 0 {
			return redis.Reply{}
		}
		popped := membersReply(s.take(v, n), false)
		if n > 0 {
			c.commit(v, name, args...)
		}
		if len(args) == 1 {
			return popped.Items[0]
		}
		return popped
	})
}

func optionalCount(args []string) (int64, bool) {
	if len(args) == 0 {
		return 1, true
	}
	n, ok := parseInt(args[0])
	return n, ok && n >= 0
}

// lmove implements "LMOVE source destination LEFT|RIGHT LEFT|RIGHT".
func (c *Core) lmove(args []string) redis.Reply {
	from, to := sides[strings.ToUpper(args[2])], sides[strings.ToUpper(args[3])]
	if from == "" || to == "" {
		return redis.Fail(errSyntax)
	}
	return c.withValue(ListKind, args[0], func(v *value) redis.Reply {
		if len(v.members) == 0 {
			return redis.Reply{}
		}
		// Push before popping, so that rotating a one-element list does not delete the key and its TTL.
		if r := to.push(c, []string{args[1], from.peek(v, 1)[0].name}); isError(r) {
			return r
		}
		return from.pop(c, args[:1])
	})
}

// rpopLPush implements "RPOPLPUSH source destination".
func (c *Core) rpopLPush(args []string) redis.Reply {
	return c.lmove([]string{args[0], args[1], "RIGHT", "LEFT"})
}

// lindex implements "LINDEX key index".
func (c *Core) lindex(args []string) redis.Reply {
	return c.withValue(ListKind, args[0], func(v *value) redis.Reply {
		i, ok := parseInt(args[1])
		if !ok && len(v.members) > 0 {
			return redis.Fail(errNotInteger)
		}
		if i = resolveIndex(i, len(v.members)); i < 0 || i >= int64(len(v.members)) {
			return redis.Reply{}
		}
		return redis.Text(v.members[i].name)
	})
}

// lpos implements "LPOS key element".
func (c *Core) lpos(args []string) redis.Reply {
	if len(args) > 3 && slices.Contains([]string{"RANK", "COUNT", "MAXLEN"}, strings.ToUpper(args[2])) {
		return unsupportedReply("LPOS "+strings.ToUpper(args[2]), "LRANGE")
	} else if len(args) > 2 {
		return redis.Fail(errSyntax)
	}
	return c.position(ListKind, args)
}

// position replies with the index of the member args[1] in the collection at the key args[0], or with nil if there is
// no such member.
func (c *Core) position(kind Kind, args []string) redis.Reply {
	return c.withValue(kind, args[0], func(v *value) redis.Reply {
		if i := v.index(args[1]); i >= 0 {
			return intReply(i)
		}
		return redis.Reply{}
	})
}

// lrange implements "LRANGE key start stop".
func (c *Core) lrange(args []string) redis.Reply {
	return c.withRange(ListKind, parseIndexRange, args, func(v *value, from, to int) redis.Reply { return membersReply(v.members[from:to], false) })
}

// ltrim implements "LTRIM key start stop". If the key exists, the command counts as a write even if it removes nothing.
func (c *Core) ltrim(args []string) redis.Reply {
	return c.withRange(ListKind, parseIndexRange, args, func(v *value, from, to int) redis.Reply {
		if len(v.members) > 0 {
			v.members = v.members[from:to]
			c.commit(v, "LTRIM", args...)
		}
		return redis.OK
	})
}

// lrem implements "LREM key count element". A negative count starts at the tail, and a count of 0 removes every match.
func (c *Core) lrem(args []string) redis.Reply {
	limit, ok := parseInt(args[1])
	if !ok {
		return redis.Fail(errNotInteger)
	}
	return c.withValue(ListKind, args[0], func(v *value) redis.Reply {
		if limit < 0 {
			slices.Reverse(v.members)
		}
		var kept []member
		var removed int64
		for _, m := range v.members {
			if m.name == args[2] && (limit == 0 || removed != max(limit, -limit)) {
				removed++
			} else {
				kept = append(kept, m)
			}
		}
		v.members = kept
		if limit < 0 {
			slices.Reverse(v.members)
		}
		if removed > 0 {
			c.commit(v, "LREM", args...)
		}
		return redis.Number(removed)
	})
}
