package rdcore

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"lockstep/internal/redis"
)

type setOptions struct {
	nx, xx, get  bool
	unit, amount string // expiry option, such as "PX" or "KEEPTTL", and its argument
}

// set implements "SET key value [NX | XX] [GET] [EX s | PX ms | EXAT s | PXAT ms | KEEPTTL]".
func (c *Core) set(args []string) redis.Reply {
	var o setOptions
	for i := 2; i < len(args); i++ {
		switch option := strings.ToUpper(args[i]); {
		case option == "NX" && !o.xx:
			o.nx = true
		case option == "XX" && !o.nx:
			o.xx = true
		case option == "GET":
			o.get = true
		case option == "IFEQ" || option == "IFNE": // these options were added after Redis 7
			return unsupportedReply("SET "+option, "EVAL")
		case o.unit != "" && o.unit != option:
			return redis.Fail(errSyntax)
		case option == "KEEPTTL":
			o.unit = option
		case (option == "EX" || option == "PX" || option == "EXAT" || option == "PXAT") && i+1 < len(args):
			i++
			o.unit, o.amount = option, args[i]
		default:
			return redis.Fail(errSyntax)
		}
	}
	return c.setString("set", args[0], args[1], o)
}

func (c *Core) setString(command, key, text string, o setOptions) redis.Reply {
	v := &value{text: text, volatile: o.unit != "" && o.unit != "KEEPTTL"}
	if v.volatile {
		var err redis.Error
		if v.expires, err = c.deadline(command, o.unit, o.amount); err != "" {
			return redis.Fail(err)
		}
	}
	success, refused := redis.OK, redis.Reply{}
	if o.get {
		success = c.get([]string{key})
		refused = success
	}
	switch old := c.find(key); {
	case isError(refused), o.nx && old != nil, o.xx && old == nil:
		return refused
	case o.unit == "KEEPTTL" && old != nil:
		v.volatile, v.expires = old.volatile, old.expires
		c.keys[key] = v
		c.propagate("SET", key, text, "KEEPTTL")
		c.notifyChanged(key, v)
	default:
		c.storeString(key, v)
	}
	return success
}

// deadline converts an expiry option of SET (EX, PX, EXAT or PXAT) and its argument to a Unix time in milliseconds.
func (c *Core) deadline(command, unit, amount string) (int64, redis.Error) {
	n, ok := parseInt(amount)
	if !ok {
		return 0, errNotInteger
	}
	scale, base := int64(1), c.now
	if strings.HasPrefix(unit, "EX") {
		scale = 1000
	}
	if strings.HasSuffix(unit, "AT") {
		base = 0
	}
	if n <= 0 || n > (maxMillis-base)/scale {
		return 0, redis.Error("ERR invalid expire time in '" + command + "' command")
	}
	return base + n*scale, ""
}

// setWithTTL returns the handler for "SETEX key seconds value" or "PSETEX key milliseconds value".
func setWithTTL(command, unit string) handler {
	return func(c *Core, args []string) redis.Reply {
		return c.setString(command, args[0], args[2], setOptions{unit: unit, amount: args[1]})
	}
}

const maxMillis = 1<<63 - 1

// storeString replaces the value at key with a string.
func (c *Core) storeString(key string, v *value) {
	c.keys[key] = v
	if v.volatile {
		c.propagate("SET", key, v.text, "PXAT", strconv.FormatInt(v.expires, 10))
	} else {
		c.propagate("SET", key, v.text)
	}
	c.notifyChanged(key, v)
}

// setNX implements "SETNX key value".
func (c *Core) setNX(args []string) redis.Reply {
	if c.find(args[0]) != nil {
		return boolReply(false)
	}
	c.storeString(args[0], &value{text: args[1]})
	return boolReply(true)
}

// get implements "GET key".
func (c *Core) get(args []string) redis.Reply {
	v, errReply := c.findKind(StringKind, args[0])
	if v == nil {
		return errReply
	}
	return redis.Text(v.text)
}

// incr implements "INCR key".
func (c *Core) incr(args []string) redis.Reply { return c.add(args[0], 1, "INCR", args[0]) }
func (c *Core) decr(args []string) redis.Reply { return c.add(args[0], -1, "DECR", args[0]) }
func (c *Core) incrBy(args []string) redis.Reply {
	delta, ok := parseInt(args[1])
	if !ok {
		return redis.Fail(errNotInteger)
	}
	return c.add(args[0], delta, "INCRBY", args[0], args[1])
}

// add adds delta to the integer at key, preserving its TTL, and propagates command to the replicas.
func (c *Core) add(key string, delta int64, command ...string) redis.Reply {
	v, errReply := c.findKind(StringKind, key)
	if isError(errReply) {
		return errReply
	}
	n := int64(0)
	if v != nil {
		var ok bool
		if n, ok = parseInt(v.text); !ok {
			return redis.Fail(errNotInteger)
		}
	}
	n, ok := checkedAdd(n, delta)
	if !ok {
		return redis.Fail(errOverflow)
	}
	if v == nil {
		v = &value{}
		c.keys[key] = v
	}
	v.text = strconv.FormatInt(n, 10)
	c.propagate(command...)
	c.notifyChanged(key, v)
	return redis.Number(n)
}

// decrBy implements "DECRBY key decrement".
func (c *Core) decrBy(args []string) redis.Reply {
	delta, ok := parseInt(args[1])
	if !ok {
		return redis.Fail(errNotInteger)
	}
	if delta == math.MinInt64 {
		return redis.Fail("ERR decrement would overflow")
	}
	return c.add(args[0], -delta, "DECRBY", args[0], args[1])
}

// getSet implements "GETSET key value".
func (c *Core) getSet(args []string) redis.Reply {
	return c.setString("getset", args[0], args[1], setOptions{get: true})
}

// getDel implements "GETDEL key".
func (c *Core) getDel(args []string) redis.Reply {
	r := c.get(args)
	if r.Kind == redis.Bulk {
		c.del(args)
	}
	return r
}

// getRange implements "GETRANGE key start end". A negative index counts from the end of the string. Unlike in LRANGE,
// an end index that reaches back past the first byte is treated as 0.
func (c *Core) getRange(args []string) redis.Reply {
	start, ok1 := parseInt(args[1])
	end, ok2 := parseInt(args[2])
	if !ok1 || !ok2 {
		return redis.Fail(errNotInteger)
	}
	return c.withValue(StringKind, args[0], func(v *value) redis.Reply {
		n := len(v.text)
		from, to := max(resolveIndex(start, n), 0), min(max(resolveIndex(end, n), 0), int64(n-1))
		if from > to || start < 0 && end < start {
			return redis.Text("")
		}
		return redis.Text(v.text[from : to+1])
	})
}

// mget implements "MGET key [key ...]". The reply has nil for each key that does not hold a string.
func (c *Core) mget(keys []string) redis.Reply {
	values := make([]redis.Reply, len(keys))
	for i := range keys {
		if r := c.get(keys[i:]); !isError(r) {
			values[i] = r
		}
	}
	return arrayReply(values...)
}

// mset implements "MSET key value [key value ...]".
func (c *Core) mset(args []string) redis.Reply {
	if len(args)%2 != 0 {
		return arityError("mset")
	}
	for pair := range slices.Chunk(args, 2) {
		c.set(pair)
	}
	return redis.OK
}

// msetNX implements "MSETNX key value [key value ...]". If any of the keys exists, it sets none of them.
func (c *Core) msetNX(args []string) redis.Reply {
	if len(args)%2 != 0 {
		return arityError("msetnx")
	}
	for pair := range slices.Chunk(args, 2) {
		if c.find(pair[0]) != nil {
			return boolReply(false)
		}
	}
	c.mset(args)
	return boolReply(true)
}
