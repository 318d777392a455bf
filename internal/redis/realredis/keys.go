package realredis

import (
	"maps"
	"slices"
	"strings"
	"time"

	"lockstep/internal/redis"
	"lockstep/internal/redis/fakeredis"
	"lockstep/internal/redis/redisconn"
	"lockstep/trace"
)

// keyEventPrefix is the prefix of the channels on which Redis announces changed keys.
const keyEventPrefix = "__keyevent@0__:"

// ttlNotifications are the keyspace notifications that report a new expiry time. Any other write keeps or removes it.
var ttlNotifications = []string{"expire", "rename_to", "copy_to", "move_to", "restore"}

// expiryTolerance is the amount by which two readings of one expiry time may differ. Each is the sum of a TTL and a
// reading of the clock, which Redis does not take at the same instant.
const expiryTolerance = 50 * time.Millisecond

// key is the last observed state of a key. Its kind is NoKey after a deletion.
type key struct {
	trace.Key
	ttlEvent   int  // number of the trace event that set the current expiry time, if any
	writeCount int  // number of keyspace notifications for the key, excluding expiries
	expired    bool // the key's expiry has already been recorded in the trace
}

// ttl returns the value that PTTL would report for the key.
func (k key) ttl(now trace.Time) int64 {
	switch {
	case k.Kind == trace.NoKey:
		return int64(redis.NoKey)
	case k.Expires == trace.Forever:
		return int64(redis.NoExpiry)
	}
	return max(0, k.Expires.Sub(now).Milliseconds())
}

func expires(k trace.Key) bool { return k.Kind != trace.NoKey && k.Expires != trace.Forever }

func (s *server) hasExpiringKey() bool {
	for _, k := range s.keys {
		if expires(k.Key) {
			return s.Life == trace.Alive
		}
	}
	return false
}

// handleKeyEvents records expiries, and rereads the keys named in all other notifications.
func (s *server) handleKeyEvents(events []publication, cause int) error {
	var written []string
	hasNewTTL := map[string]bool{}
	for _, e := range events {
		name, k := e.payload, s.keys[e.payload]
		if e.channel == keyEventPrefix+"expired" {
			s.expire(name, false)
			continue
		}
		k.writeCount, k.expired = k.writeCount+1, false
		s.keys[name], s.cause, written = k, cause, append(written, name)
		if slices.Contains(ttlNotifications, strings.TrimPrefix(e.channel, keyEventPrefix)) {
			hasNewTTL[name] = true
		}
	}
	return s.readKeys(written, cause, func(name string, _ time.Duration) bool { return hasNewTTL[name] })
}

func (s *server) expire(name string, inferred bool) {
	k := s.keys[name]
	e := trace.Event{Kind: trace.Work, Node: s.ID, Peer: trace.NoNode, Cause: k.ttlEvent, Inferred: inferred,
		Work: trace.WorkInfo{Kind: trace.KeyExpires, Path: name}}
	switch {
	case k.expired:
		return
	case k.Kind == trace.NoKey: // the key expired before its value could be read
		e.Cause = -1
	case k.Owner != trace.NoNode:
		e.Kind, e.Peer, e.Key, e.Work = trace.Expired, k.Owner, name, trace.WorkInfo{}
	}
	s.cause = s.world.rt.Add(e)
	s.setKey(name, trace.Key{}, s.cause)
	s.keys[name] = key{writeCount: k.writeCount, expired: true}
}

// readAllKeys rereads every key. It is needed after changes that send no notifications: a restart or a full
// synchronization.
func (s *server) readAllKeys(cause int) error {
	names, err := s.admin.query("KEYS", "*")
	if err != nil {
		return err
	}
	present := redisconn.Strings(names)
	// A master may expire a key just after a restart or a promotion, before the subscription to its keyspace
	// notifications exists. Infer such expiries from the keys that are missing.
	emptied := cause == s.LastFault && s.world.setup.Redis.Disk == fakeredis.Never
	for _, name := range slices.Sorted(maps.Keys(s.keys)) {
		if s.role.Kind == trace.Master && !emptied && s.keys[name].ttl(s.world.rt.Now()) == 0 && !slices.Contains(present, name) {
			s.expire(name, true)
		}
	}
	hasNewTTL := func(_ string, shift time.Duration) bool { return shift.Abs() > expiryTolerance }
	return s.readKeys(slices.AppendSeq(present, maps.Keys(s.keys)), cause, hasNewTTL)
}

// readKeyScript returns a key's type, its contents, and its expiry time in Unix milliseconds or -1 if it has none.
const readKeyScript = `
local key = KEYS[1]
local kind, ttl, now = redis.call("type", key).ok, redis.call("pttl", key), redis.call("time")
local read = ({string = {"mget", key}, hash = {"hgetall", key}, list = {"lrange", key, 0, -1},
	set = {"smembers", key}, zset = {"zrange", key, 0, -1, "withscores"}})[kind]
return {kind, read and redis.call(unpack(read)) or {}, ttl < 0 and -1 or now[1] * 1000 + now[2] / 1000 + ttl}`

var createCommands = map[string]string{"string": "SET", "hash": "HSET", "list": "RPUSH", "set": "SADD", "zset": "ZADD"}

// readKeys records the state of keys. For a key that had an expiry time and still has one, hasNewTTL decides whether it was
// set again, given the difference between the two readings.
func (s *server) readKeys(names []string, cause int, hasNewTTL func(name string, shift time.Duration) bool) error {
	slices.Sort(names)
	for _, name := range slices.Compact(names) {
		reply, err := s.admin.query("EVAL", readKeyScript, "1", name)
		if err != nil {
			return err
		}
		var k trace.Key
		if kind := element(reply, 0); kind != "none" {
			contents := redisconn.Strings(reply.Items[1])
			if kind == "zset" {
				slices.Reverse(contents) // ZADD takes each score before its member
			}
			k = fakeredis.DescribeKey(s.world.Trace(), append([]string{createCommands[kind], name}, contents...)...)
			if last := reply.Items[2].Int; last >= 0 { // the key exists until the end of that millisecond
				k.Expires = trace.Time(time.UnixMilli(last + 1).Sub(s.world.rt.Epoch))
			}
		}
		ttlEvent := cause
		if old := s.keys[name]; expires(old.Key) && expires(k) && !hasNewTTL(name, k.Expires.Sub(old.Expires)) {
			k.Expires = old.Expires
			ttlEvent = old.ttlEvent
		}
		s.setKey(name, k, ttlEvent)
	}
	return nil
}

func (s *server) setKey(name string, k trace.Key, ttlEvent int) {
	if old := s.keys[name]; old.Key != k {
		s.keys[name] = key{Key: k, ttlEvent: ttlEvent, writeCount: old.writeCount}
		s.world.rt.Change(func(t *trace.Trace) { t.SetKey(s.ID, name, k) })
	}
}
