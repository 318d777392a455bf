package redis

import (
	"slices"
	"strconv"
	"time"
)

// Doer sends a raw command to a server. Do returns an error only if no valid reply arrived; an error reply is returned
// as a [Reply] of kind [Failure].
type Doer interface {
	Do(command ...string) (Reply, error)
}

// Commands implements the methods of [Client], except Subscribe, on top of a [Doer].
type Commands struct{ Doer }

// Set implements [Client].
func (c Commands) Set(key, value string, options ...SetOption) (bool, error) {
	args := []string{"SET", key, value}
	for _, o := range options {
		args = append(args, o.args...)
	}
	r, err := c.send(args...)
	return r.Kind == Status, err
}

// Get implements [Client].
func (c Commands) Get(key string) (string, bool, error) { return stringResult(c.send("GET", key)) }

// Del implements [Client].
func (c Commands) Del(keys ...string) (int, error) {
	return intResult(c.send(append([]string{"DEL"}, keys...)...))
}

// Exists implements [Client].
func (c Commands) Exists(key string) (bool, error) { return boolResult(c.send("EXISTS", key)) }

// Incr implements [Client].
func (c Commands) Incr(key string) (int64, error) { return int64Result(c.send("INCR", key)) }

// PExpire implements [Client].
func (c Commands) PExpire(key string, ttl time.Duration) (bool, error) {
	return boolResult(c.send("PEXPIRE", key, Millis(ttl)))
}

// PTTL implements [Client].
func (c Commands) PTTL(key string) (time.Duration, error) {
	ms, err := int64Result(c.send("PTTL", key))
	return TTL(ms), err
}

// HSet implements [Client].
func (c Commands) HSet(key, field, value string) (bool, error) {
	return boolResult(c.send("HSET", key, field, value))
}

// HGet implements [Client].
func (c Commands) HGet(key, field string) (string, bool, error) {
	return stringResult(c.send("HGET", key, field))
}

// HExists implements [Client].
func (c Commands) HExists(key, field string) (bool, error) {
	return boolResult(c.send("HEXISTS", key, field))
}

// HIncrBy implements [Client].
func (c Commands) HIncrBy(key, field string, by int64) (int64, error) {
	return int64Result(c.send("HINCRBY", key, field, strconv.FormatInt(by, 10)))
}

// HDel implements [Client].
func (c Commands) HDel(key string, fields ...string) (int, error) {
	return intResult(c.send(append([]string{"HDEL", key}, fields...)...))
}

// HLen implements [Client].
func (c Commands) HLen(key string) (int, error) { return intResult(c.send("HLEN", key)) }

// Eval implements [Client].
func (c Commands) Eval(script string, keys []string, args ...string) (Reply, error) {
	return c.send(slices.Concat([]string{"EVAL", script, strconv.Itoa(len(keys))}, keys, args)...)
}

// Publish implements [Client].
func (c Commands) Publish(channel, message string) (int, error) {
	return intResult(c.send("PUBLISH", channel, message))
}

// Wait implements [Client].
func (c Commands) Wait(replicas int, timeout time.Duration) (int, error) {
	return intResult(c.send("WAIT", strconv.Itoa(replicas), Millis(timeout)))
}

// send sends a command, and converts an error reply into an [Error].
func (c Commands) send(command ...string) (Reply, error) {
	r, err := c.Do(command...)
	if err == nil && r.Kind == Failure {
		return Reply{}, Error(r.Text)
	}
	return r, err
}

func stringResult(r Reply, err error) (string, bool, error) { return r.Text, r.Kind == Bulk, err }
func int64Result(r Reply, err error) (int64, error)         { return r.Int, err }
func intResult(r Reply, err error) (int, error)             { return int(r.Int), err }
func boolResult(r Reply, err error) (bool, error)           { return r.Int != 0, err }

// Millis formats a duration as a command argument in whole milliseconds.
func Millis(d time.Duration) string { return strconv.FormatInt(d.Milliseconds(), 10) }

// TTL converts a PTTL reply, whether received directly or through a script, to a duration. Negative replies become
// [NoKey] and [NoExpiry].
func TTL(ms int64) time.Duration {
	if ms < 0 {
		return time.Duration(ms)
	}
	return time.Duration(min(ms, int64(maxTTL))) * time.Millisecond
}

const maxTTL = (1<<63 - 1) / time.Millisecond
