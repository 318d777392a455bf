package rdcore

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"lockstep/redis"
)

// pexpire is PEXPIRE key ms [condition …], expireIn is EXPIRE with seconds.
func (c *Core) pexpire(args []string) redis.Reply  { return c.expireAfter("pexpire", c.now, 1, args) }
func (c *Core) expireIn(args []string) redis.Reply { return c.expireAfter("expire", c.now, 1000, args) }

func (c *Core) expireAfter(name string, base, unit int64, args []string) redis.Reply {
	when, err := condition(args[2:])
	if err != "" {
		return redis.Fail(err)
	}
	n, ok := integer(args[1])
	switch {
	case !ok:
		return redis.Fail(errNotInteger)
	case n > maxMillis/unit || n < -maxMillis/unit && unit > 1 || n*unit > maxMillis-base:
		return redis.Fail(redis.Error("ERR invalid expire time in '" + name + "' command"))
	}
	return c.expireAt(args[0], base+n*unit, when)
}

// pexpireAt is PEXPIREAT key moment [condition …], and expireAtSecond is EXPIREAT.
func (c *Core) pexpireAt(args []string) redis.Reply { return c.expireAfter("pexpireat", 0, 1, args) }
func (c *Core) expireAtSecond(args []string) redis.Reply {
	return c.expireAfter("expireat", 0, 1000, args)
}

// persist is PERSIST key.
func (c *Core) persist(args []string) redis.Reply {
	v := c.find(args[0])
	if v == nil || !v.volatile {
		return flag(false)
	}
	v.volatile, v.expires = false, 0
	c.effect("PERSIST", args[0])
	c.changed(args[0], v)
	return flag(true)
}

// MoveExpiry changes when a volatile key expires. It stands for the passing of time, so it is not a write.
func (c *Core) MoveExpiry(key string, at int64) { c.keys[key].expires = at }

// conditions are for a new expiry. What does not expire yet counts as expiring after everything.
type conditions struct{ nx, xx, gt, lt bool }

func condition(words []string) (conditions, redis.Error) {
	var when conditions
	for _, word := range words {
		switch strings.ToUpper(word) {
		case "NX": // it does not expire yet
			when.nx = true
		case "XX": // it does
			when.xx = true
		case "GT": // the new moment is later
			when.gt = true
		case "LT": // it is earlier
			when.lt = true
		default:
			return when, redis.Error("ERR Unsupported option " + word)
		}
	}
	switch {
	case when.nx && (when.xx || when.gt || when.lt):
		return when, "ERR NX and XX, GT or LT options at the same time are not compatible"
	case when.gt && when.lt:
		return when, "ERR GT and LT options at the same time are not compatible"
	}
	return when, ""
}

func (w conditions) met(v *value, at int64) bool {
	switch {
	case w.nx && v.volatile, w.xx && !v.volatile:
		return false
	case w.gt && (!v.volatile || at <= v.expires), w.lt && v.volatile && at >= v.expires:
		return false
	}
	return true
}

// expireAt sets when a key expires. A moment that is now or past deletes it at once, but for a
// replica, which does as its master did.
func (c *Core) expireAt(key string, at int64, when conditions) redis.Reply {
	v := c.find(key)
	if v == nil || !when.met(v, at) {
		return flag(false)
	}
	if at <= c.now && !c.applying {
		c.drop(key, false)
		c.effect("DEL", key)
		return flag(true)
	}
	v.volatile, v.expires = true, at
	c.effect("PEXPIREAT", key, strconv.FormatInt(at, 10))
	c.changed(key, v)
	return flag(true)
}

// pttl is PTTL key.
func (c *Core) pttl(args []string) redis.Reply {
	c.find(args[0])
	return redis.Number(c.Left(c.now, args[0]))
}

// ttl is TTL key, in seconds.
func (c *Core) ttl(args []string) redis.Reply {
	left := c.pttl(args)
	if left.Int >= 0 {
		left.Int = (left.Int + 500) / 1000
	}
	return left
}

// time is TIME: seconds and microseconds.
func (c *Core) time([]string) redis.Reply {
	return redis.Reply{Kind: redis.Array, Items: []redis.Reply{redis.Text(strconv.FormatInt(c.now/1000, 10)), redis.Text(strconv.FormatInt(c.now%1000*1000, 10))}}
}

// Left is how long a key will live, as PTTL tells. It changes nothing.
func (c *Core) Left(now int64, key string) int64 {
	v := c.keys[key]
	switch {
	case v == nil || v.over(now):
		return int64(redis.NoKey)
	case !v.volatile:
		return int64(redis.NoExpiry)
	}
	return v.expires - now
}

// expire deletes a key whose time has come.
func (c *Core) expire(key string) {
	c.drop(key, true)
	c.effect("DEL", key)
}

// Expire deletes every key whose time has come, in the order in which it came: what a master does
// beside its commands, ten times a second. A replica does nothing.
func (c *Core) Expire(now int64) Outcome {
	c.begin(now, false)
	if c.replica {
		return c.outcome
	}
	var due []string
	for key, v := range c.keys {
		if v.over(now) {
			due = append(due, key)
		}
	}
	slices.SortFunc(due, func(a, b string) int {
		return cmp.Or(cmp.Compare(c.keys[a].expires, c.keys[b].expires), cmp.Compare(a, b))
	})
	for _, key := range due {
		c.expire(key)
	}
	return c.outcome
}

// Volatile reports whether there is a key that will expire.
func (c *Core) Volatile() bool {
	for _, v := range c.keys {
		if v.volatile {
			return true
		}
	}
	return false
}
