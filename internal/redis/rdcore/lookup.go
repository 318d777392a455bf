package rdcore

import (
	"strconv"

	"lockstep/internal/redis"
)

// find returns the value at key, or nil if it is missing or expired. A master deletes an expired key on access
// (expireIfNeeded in Redis's db.c). While a replica applies its master's writes, find ignores expiry, so that the
// writes do not depend on the replica's clock.
func (c *Core) find(key string) *value {
	v := c.keys[key]
	if v == nil || c.applying || !v.expired(c.now) {
		return v
	}
	if !c.replica {
		c.deleteExpired(key)
	}
	return nil
}

// expired reports whether now is past the value's expiry time. A key still exists during its last millisecond.
func (v *value) expired(now int64) bool { return v.volatile && now > v.expires }

// findKind is like find for a value of the given kind. If the value has another kind, it returns nil and an error reply.
func (c *Core) findKind(kind Kind, key string) (*value, redis.Reply) {
	v := c.find(key)
	if v != nil && v.kind != kind {
		return nil, redis.Fail(redis.ErrWrongType)
	}
	return v, redis.Reply{}
}

func isError(r redis.Reply) bool { return r.Kind == redis.Failure }

// parseInt parses an integer as Redis does (string2ll), rejecting plus signs, spaces and leading zeros.
func parseInt(s string) (int64, bool) {
	n, err := strconv.ParseInt(s, 10, 64)
	return n, err == nil && strconv.FormatInt(n, 10) == s
}

// checkedAdd returns a+b. The boolean result is false if the addition overflowed.
func checkedAdd(a, b int64) (int64, bool) {
	s := a + b
	return s, (s > a) == (b > 0)
}

// boolReply returns the integer reply 1 for true and 0 for false.
func boolReply(b bool) redis.Reply {
	if b {
		return redis.Number(1)
	}
	return redis.Number(0)
}
