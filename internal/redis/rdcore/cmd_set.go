package rdcore

import "lockstep/internal/redis"

// sadd implements "SADD key member [member ...]".
func (c *Core) sadd(args []string) redis.Reply {
	return c.withValue(SetKind, args[0], func(v *value) redis.Reply {
		before := len(v.members)
		for _, name := range args[1:] {
			v.insertSorted(member{name: name})
		}
		if len(v.members) > before {
			c.commit(v, "SADD", args...)
		}
		return intReply(len(v.members) - before)
	})
}

// sisMember implements "SISMEMBER key member".
func (c *Core) sisMember(args []string) redis.Reply {
	return c.withValue(SetKind, args[0], func(v *value) redis.Reply { return boolReply(v.index(args[1]) >= 0) })
}

// smembers implements "SMEMBERS key". It replies in sorted order, although Redis guarantees none.
func (c *Core) smembers(args []string) redis.Reply {
	return c.withValue(SetKind, args[0], func(v *value) redis.Reply { return membersReply(v.members, false) })
}
