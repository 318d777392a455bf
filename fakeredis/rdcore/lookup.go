package rdcore

import (
	"strconv"

	"lockstep/redis"
)

// find gives what is at a key, nil if there is nothing. A key whose time has come is not there; a
// master deletes it now, if nothing has before (expireIfNeeded in db.c). What the master does to a
// key happens whatever the replica's clock says.
func (c *Core) find(key string) *value {
	v := c.keys[key]
	if v == nil || c.applying || !v.over(c.now) {
		return v
	}
	if !c.replica {
		c.expire(key)
	}
	return nil
}

// over reports whether a key's time has come: not in its last millisecond, but after it.
func (v *value) over(now int64) bool { return v.volatile && now > v.expires }

// text gives the string at a key, nil if there is nothing.
func (c *Core) text(key string) (*value, redis.Reply) {
	v := c.find(key)
	if v != nil && v.kind != StringKind {
		return nil, redis.Fail(redis.ErrWrongType)
	}
	return v, redis.Reply{}
}

// hash gives the hash at a key, nil if there is nothing.
func (c *Core) hash(key string) (*value, redis.Reply) {
	v := c.find(key)
	if v != nil && v.kind != HashKind {
		return nil, redis.Fail(redis.ErrWrongType)
	}
	return v, redis.Reply{}
}

// failed reports whether a reply is an error.
func failed(r redis.Reply) bool { return r.Kind == redis.Failure }

// integer reads a number as Redis does (string2ll): no plus sign, no spaces, no zeros before it.
func integer(s string) (int64, bool) {
	n, err := strconv.ParseInt(s, 10, 64)
	return n, err == nil && strconv.FormatInt(n, 10) == s
}

// sum adds, and reports whether the result can be told.
func sum(a, b int64) (int64, bool) {
	s := a + b
	return s, (s > a) == (b > 0)
}

// flag is how Redis answers yes or no.
func flag(yes bool) redis.Reply {
	if yes {
		return redis.Number(1)
	}
	return redis.Number(0)
}
