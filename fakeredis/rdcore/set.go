package rdcore

import "lockstep/redis"

// sadd is SADD key member …
func (c *Core) sadd(args []string) redis.Reply {
	return c.with(SetKind, args[0], func(v *value) redis.Reply {
		before := len(v.members)
		for _, name := range args[1:] {
			v.place(member{name: name})
		}
		if len(v.members) > before {
			c.commit(v, "SADD", args...)
		}
		return count(len(v.members) - before)
	})
}

// sisMember is SISMEMBER key member.
func (c *Core) sisMember(args []string) redis.Reply {
	return c.with(SetKind, args[0], func(v *value) redis.Reply { return flag(v.index(args[1]) >= 0) })
}

// smembers is SMEMBERS key. Redis promises no order; here it is alphabetical.
func (c *Core) smembers(args []string) redis.Reply {
	return c.with(SetKind, args[0], func(v *value) redis.Reply { return listing(v.members, false) })
}
