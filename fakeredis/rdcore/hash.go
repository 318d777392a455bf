package rdcore

import (
	"maps"
	"slices"
	"strconv"

	"lockstep/redis"
)

// open gives the hash at a key, a new one if there is nothing.
func (c *Core) open(key string) (*value, redis.Reply) {
	v, wrong := c.hash(key)
	if v == nil && !failed(wrong) {
		v = &value{kind: HashKind, hash: map[string]string{}}
		c.keys[key] = v
	}
	return v, wrong
}

// hset is HSET key field value … It counts the fields that are new.
func (c *Core) hset(args []string) redis.Reply {
	if len(args)%2 == 0 {
		return wrongNumber("hset")
	}
	v, wrong := c.open(args[0])
	if failed(wrong) {
		return wrong
	}
	before := len(v.hash)
	for i := 1; i < len(args); i += 2 {
		v.hash[args[i]] = args[i+1]
	}
	c.effect(append([]string{"HSET"}, args...)...)
	c.changed(args[0], v)
	return redis.Number(int64(len(v.hash) - before))
}

// hget is HGET key field.
func (c *Core) hget(args []string) redis.Reply {
	v, wrong := c.hash(args[0])
	if v == nil {
		return wrong
	}
	if text, ok := v.hash[args[1]]; ok {
		return redis.Text(text)
	}
	return redis.Reply{}
}

// hgetAll is HGETALL key. Redis promises no order; here it is that of the names.
func (c *Core) hgetAll(args []string) redis.Reply {
	v, wrong := c.hash(args[0])
	if failed(wrong) {
		return wrong
	}
	all := redis.Reply{Kind: redis.Array}
	if v != nil {
		for _, field := range slices.Sorted(maps.Keys(v.hash)) {
			all.Items = append(all.Items, redis.Text(field), redis.Text(v.hash[field]))
		}
	}
	return all
}

// hexists is HEXISTS key field.
func (c *Core) hexists(args []string) redis.Reply {
	v, wrong := c.hash(args[0])
	if failed(wrong) {
		return wrong
	}
	if v == nil {
		return flag(false)
	}
	_, ok := v.hash[args[1]]
	return flag(ok)
}

// hincrBy is HINCRBY key field number.
func (c *Core) hincrBy(args []string) redis.Reply {
	key, field := args[0], args[1]
	by, ok := integer(args[2])
	if !ok {
		return redis.Fail(errNotInteger)
	}
	v, wrong := c.hash(key)
	if failed(wrong) {
		return wrong
	}
	n := int64(0)
	if v != nil {
		if text, there := v.hash[field]; there {
			if n, ok = integer(text); !ok {
				return redis.Fail("ERR hash value is not an integer")
			}
		}
	}
	if n, ok = sum(n, by); !ok {
		return redis.Fail(errOverflow)
	}
	v, _ = c.open(key)
	v.hash[field] = strconv.FormatInt(n, 10)
	c.effect("HINCRBY", key, field, args[2])
	c.changed(key, v)
	return redis.Number(n)
}

// hdel is HDEL key field … A hash without fields is not there.
func (c *Core) hdel(args []string) redis.Reply {
	key := args[0]
	v, wrong := c.hash(key)
	if failed(wrong) {
		return wrong
	}
	deleted := []string{"HDEL", key}
	for _, field := range args[1:] {
		if v == nil {
			break
		}
		if _, ok := v.hash[field]; ok {
			delete(v.hash, field)
			deleted = append(deleted, field)
		}
	}
	if len(deleted) > 2 {
		c.effect(deleted...)
		if len(v.hash) == 0 {
			c.drop(key, false)
		} else {
			c.changed(key, v)
		}
	}
	return redis.Number(int64(len(deleted) - 2))
}

// hlen is HLEN key.
func (c *Core) hlen(args []string) redis.Reply {
	v, wrong := c.hash(args[0])
	if v == nil {
		if failed(wrong) {
			return wrong
		}
		return redis.Number(0)
	}
	return redis.Number(int64(len(v.hash)))
}

// hsetNX is HSETNX key field value.
func (c *Core) hsetNX(args []string) redis.Reply {
	if c.hexists(args).Int == 1 {
		return flag(false)
	}
	return c.hset(args)
}

// hmset is HMSET key field value …
func (c *Core) hmset(args []string) redis.Reply {
	if len(args)%2 == 0 {
		return wrongNumber("hmset")
	}
	if r := c.hset(args); failed(r) {
		return r
	}
	return redis.OK
}

// hmget is HMGET key field …
func (c *Core) hmget(args []string) redis.Reply {
	return c.with(HashKind, args[0], func(*value) redis.Reply {
		var values []redis.Reply
		for _, field := range args[1:] {
			values = append(values, c.hget([]string{args[0], field}))
		}
		return array(values...)
	})
}

// hashColumn implements HKEYS (column 0) and HVALS (column 1).
func hashColumn(column int) handler {
	return func(c *Core, args []string) redis.Reply {
		r := c.hgetAll(args)
		var items []redis.Reply
		for pair := range slices.Chunk(r.Items, 2) {
			items = append(items, pair[column])
		}
		r.Items = items
		return r
	}
}
