package rdcore

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"lockstep/internal/redis"
)

// pexpire implements "PEXPIRE key milliseconds [NX | XX | GT | LT]".
func (c *Core) pexpire(args []string) redis.Reply { return c.expireGeneric("pexpire", c.now, 1, args) }

// expire implements "EXPIRE key seconds [NX | XX | GT | LT]".
func (c *Core) expire(args []string) redis.Reply {
	return c.expireGeneric("expire", c.now, 1000, args)
}

// expireGeneric implements the EXPIRE family. The new expiry time is base + args[1]*unit, in Unix milliseconds.
func (c *Core) expireGeneric(name string, base, unit int64, args []string) redis.Reply {
	cond, err := parseExpireConditions(args[2:])
	if err != "" {
		return redis.Fail(err)
	}
	n, ok := parseInt(args[1])
	switch {
	case !ok:
		return redis.Fail(errNotInteger)
	case n > maxMillis/unit || n < -maxMillis/unit && unit > 1 || n*unit > maxMillis-base:
		return redis.Fail(redis.Error("ERR invalid expire time in '" + name + "' command"))
	}
	return c.setExpiry(args[0], base+n*unit, cond)
}

// pexpireAt implements "PEXPIREAT key unix-milliseconds [NX | XX | GT | LT]".
func (c *Core) pexpireAt(args []string) redis.Reply { return c.expireGeneric("pexpireat", 0, 1, args) }

// expireAt implements "EXPIREAT key unix-seconds [NX | XX | GT | LT]".
func (c *Core) expireAt(args []string) redis.Reply {
	return c.expireGeneric("expireat", 0, 1000, args)
}

// persist implements "PERSIST key".
func (c *Core) persist(args []string) redis.Reply {
	v := c.find(args[0])
	if v == nil || !v.volatile {
		return boolReply(false)
	}
	v.volatile, v.expires = false, 0
	c.propagate("PERSIST", args[0])
	c.notifyChanged(args[0], v)
	return boolReply(true)
}

// MoveExpiry sets the expiry time, in Unix milliseconds, of a key that has a TTL. It models the passing of time, so it
// does not count as a write.
func (c *Core) MoveExpiry(key string, at int64) { c.keys[key].expires = at }

// expireConditions holds the options of EXPIRE and related commands. For GT and LT, a key without a TTL counts as
// having an infinite one.
type expireConditions struct{ nx, xx, gt, lt bool }

func parseExpireConditions(options []string) (expireConditions, redis.Error) {
	var cond expireConditions
	for _, option := range options {
		switch strings.ToUpper(option) {
		case "NX": // only if the key has no TTL
			cond.nx = true
		case "XX": // only if the key has a TTL
			cond.xx = true
		case "GT": // only if the new expiry is later
			cond.gt = true
		case "LT": // only if the new expiry is earlier
			cond.lt = true
		default:
			return cond, redis.Error("ERR Unsupported option " + option)
		}
	}
	switch {
	case cond.nx && (cond.xx || cond.gt || cond.lt):
		return cond, "ERR NX and XX, GT or LT options at the same time are not compatible"
	case cond.gt && cond.lt:
		return cond, "ERR GT and LT options at the same time are not compatible"
	}
	return cond, ""
}

func (cond expireConditions) allow(v *value, at int64) bool {
	switch {
	case cond.nx && v.volatile, cond.xx && !v.volatile:
		return false
	case cond.gt && (!v.volatile || at <= v.expires), cond.lt && v.volatile && at >= v.expires:
		return false
	}
	return true
}

// setExpiry sets a key's expiry time, in Unix milliseconds, if the key exists and cond allows it. A time that is not in
// the future deletes the key immediately, unless the write is replicated from the master.
func (c *Core) setExpiry(key string, at int64, cond expireConditions) redis.Reply {
	v := c.find(key)
	if v == nil || !cond.allow(v, at) {
		return boolReply(false)
	}
	if at <= c.now && !c.applying {
		c.deleteKey(key, false)
		c.propagate("DEL", key)
		return boolReply(true)
	}
	v.volatile, v.expires = true, at
	c.propagate("PEXPIREAT", key, strconv.FormatInt(at, 10))
	c.notifyChanged(key, v)
	return boolReply(true)
}

// pttl implements "PTTL key".
func (c *Core) pttl(args []string) redis.Reply {
	c.find(args[0])
	return redis.Number(c.RemainingTTL(c.now, args[0]))
}

// ttl implements "TTL key". It rounds the remaining time to the nearest second.
func (c *Core) ttl(args []string) redis.Reply {
	reply := c.pttl(args)
	if reply.Int >= 0 {
		reply.Int = (reply.Int + 500) / 1000
	}
	return reply
}

// time implements TIME, which replies with the Unix time as seconds and microseconds.
func (c *Core) time([]string) redis.Reply {
	return redis.Reply{Kind: redis.Array, Items: []redis.Reply{redis.Text(strconv.FormatInt(c.now/1000, 10)), redis.Text(strconv.FormatInt(c.now%1000*1000, 10))}}
}

// RemainingTTL returns a key's TTL in milliseconds, -1 if it has no TTL, or -2 if it is missing or expired. Unlike
// PTTL, it never deletes an expired key.
func (c *Core) RemainingTTL(now int64, key string) int64 {
	v := c.keys[key]
	switch {
	case v == nil || v.expired(now):
		return int64(redis.NoKey)
	case !v.volatile:
		return int64(redis.NoExpiry)
	}
	return v.expires - now
}

// deleteExpired deletes an expired key and propagates the deletion.
func (c *Core) deleteExpired(key string) {
	c.deleteKey(key, true)
	c.propagate("DEL", key)
}

// Expire deletes all expired keys in order of expiry time, like the active expiry cycle that a master runs ten times a
// second. It does nothing on a replica.
func (c *Core) Expire(now int64) CommandResult {
	c.begin(now, false)
	if c.replica {
		return c.outcome
	}
	var due []string
	for key, v := range c.keys {
		if v.expired(now) {
			due = append(due, key)
		}
	}
	slices.SortFunc(due, func(a, b string) int {
		return cmp.Or(cmp.Compare(c.keys[a].expires, c.keys[b].expires), cmp.Compare(a, b))
	})
	for _, key := range due {
		c.deleteExpired(key)
	}
	return c.outcome
}

// Volatile reports whether any key has a TTL.
func (c *Core) Volatile() bool {
	for _, v := range c.keys {
		if v.volatile {
			return true
		}
	}
	return false
}
