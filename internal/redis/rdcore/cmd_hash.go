package rdcore

import (
	"maps"
	"slices"
	"strconv"

	"lockstep/internal/redis"
)

// findOrCreateHash returns the hash at key, creating it if necessary. If the key holds another kind of value, it
// returns nil and an error reply.
func (c *Core) findOrCreateHash(key string) (*value, redis.Reply) {
	v, errReply := c.findKind(HashKind, key)
	if v == nil && !isError(errReply) {
		v = &value{kind: HashKind, hash: map[string]string{}}
		c.keys[key] = v
	}
	return v, errReply
}

// hset implements "HSET key field value [field value ...]". It replies with the number of new fields.
func (c *Core) hset(args []string) redis.Reply {
	if len(args)%2 == 0 {
		return arityError("hset")
	}
	v, errReply := c.findOrCreateHash(args[0])
	if isError(errReply) {
		return errReply
	}
	before := len(v.hash)
	for i := 1; i < len(args); i += 2 {
		v.hash[args[i]] = args[i+1]
	}
	c.propagate(append([]string{"HSET"}, args...)...)
	c.notifyChanged(args[0], v)
	return redis.Number(int64(len(v.hash) - before))
}

// hget implements "HGET key field".
func (c *Core) hget(args []string) redis.Reply {
	return c.withValue(HashKind, args[0], func(v *value) redis.Reply {
		if text, ok := v.hash[args[1]]; ok {
			return redis.Text(text)
		}
		return redis.Reply{}
	})
}

// hgetAll implements "HGETALL key". It sorts the fields, although Redis guarantees no order.
func (c *Core) hgetAll(args []string) redis.Reply {
	return c.withValue(HashKind, args[0], func(v *value) redis.Reply {
		var items []redis.Reply
		for _, field := range slices.Sorted(maps.Keys(v.hash)) {
			items = append(items, redis.Text(field), redis.Text(v.hash[field]))
		}
		return arrayReply(items...)
	})
}

// hexists implements "HEXISTS key field".
func (c *Core) hexists(args []string) redis.Reply {
	return c.withValue(HashKind, args[0], func(v *value) redis.Reply {
		_, ok := v.hash[args[1]]
		return boolReply(ok)
	})
}

// hincrBy implements "HINCRBY key field increment".
func (c *Core) hincrBy(args []string) redis.Reply {
	key, field := args[0], args[1]
	delta, ok := parseInt(args[2])
	if !ok {
		return redis.Fail(errNotInteger)
	}
	v, errReply := c.findKind(HashKind, key)
	if isError(errReply) {
		return errReply
	}
	n := int64(0)
	if v != nil {
		if text, found := v.hash[field]; found {
			if n, ok = parseInt(text); !ok {
				return redis.Fail("ERR hash value is not an integer")
			}
		}
	}
	if n, ok = checkedAdd(n, delta); !ok {
		return redis.Fail(errOverflow)
	}
	v, _ = c.findOrCreateHash(key)
	v.hash[field] = strconv.FormatInt(n, 10)
	c.propagate("HINCRBY", key, field, args[2])
	c.notifyChanged(key, v)
	return redis.Number(n)
}

// hdel implements "HDEL key field [field ...]". Deleting the last field deletes the key.
func (c *Core) hdel(args []string) redis.Reply {
	key := args[0]
	v, errReply := c.findKind(HashKind, key)
	if isError(errReply) {
		return errReply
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
		c.propagate(deleted...)
		if len(v.hash) == 0 {
			c.deleteKey(key, false)
		} else {
			c.notifyChanged(key, v)
		}
	}
	return redis.Number(int64(len(deleted) - 2))
}

// hlen implements "HLEN key".
func (c *Core) hlen(args []string) redis.Reply {
	return c.withValue(HashKind, args[0], func(v *value) redis.Reply { return intReply(len(v.hash)) })
}

// hsetNX implements "HSETNX key field value".
func (c *Core) hsetNX(args []string) redis.Reply {
	if c.hexists(args).Int == 1 {
		return boolReply(false)
	}
	return c.hset(args)
}

// hmset implements "HMSET key field value [field value ...]".
func (c *Core) hmset(args []string) redis.Reply {
	if len(args)%2 == 0 {
		return arityError("hmset")
	}
	if r := c.hset(args); isError(r) {
		return r
	}
	return redis.OK
}

// hmget implements "HMGET key field [field ...]".
func (c *Core) hmget(args []string) redis.Reply {
	return c.withValue(HashKind, args[0], func(*value) redis.Reply {
		var values []redis.Reply
		for _, field := range args[1:] {
			values = append(values, c.hget([]string{args[0], field}))
		}
		return arrayReply(values...)
	})
}

// hashColumn returns the handler for HKEYS if column is 0, or for HVALS if it is 1.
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
