package store

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"lockstep/internal/redis"
	"lockstep/internal/redis/rdcore"
)

// timeDependence specifies how a Redis command depends on time.
type timeDependence uint8

const (
	undeclared      timeDependence = iota
	timeIndependent                // depends only on the keys, although it may set a TTL
	readsTTL
	readsClock
)

// redisCommands maps each modeled command to its dependence on time. If a recipe runs a command that is not listed,
// the check cannot pass.
var redisCommands = func() map[string]timeDependence {
	all := map[string]timeDependence{}
	for use, names := range map[timeDependence]string{
		timeIndependent: `SET SETNX SETEX PSETEX GET GETSET GETDEL GETRANGE MGET MSET MSETNX INCR INCRBY DECR DECRBY
			DEL UNLINK EXISTS KEYS TYPE PERSIST PUBLISH EVAL EVALSHA SCRIPT WATCH UNWATCH
			HSET HSETNX HMSET HGET HMGET HGETALL HKEYS HVALS HEXISTS HINCRBY HDEL HLEN
			LPUSH RPUSH LPOP RPOP LMOVE RPOPLPUSH BLPOP BRPOP BLMOVE BRPOPLPUSH LLEN LINDEX LPOS LRANGE LREM LTRIM
			SADD SREM SCARD SISMEMBER SMEMBERS ZADD ZINCRBY ZREM ZCARD ZSCORE ZRANK ZCOUNT ZRANGE ZREVRANGE
			ZRANGEBYSCORE ZREMRANGEBYSCORE ZREMRANGEBYRANK ZPOPMIN ZPOPMAX ZINTERSTORE`,
		readsTTL:   "TTL PTTL EXPIRE PEXPIRE EXPIREAT PEXPIREAT", // the EXPIRE commands read the TTL for their GT and LT options
		readsClock: "TIME",
	} {
		for name := range strings.FieldsSeq(names) {
			all[name] = use
		}
	}
	return all
}()

// Wakeup is the topic of the notification that carries the reply to a blocking pop.
const Wakeup = "\x00wakeup"

// TimedOut reports whether m, which must be a [Wakeup] notification, ends a blocking pop without an element.
func (m *Message) TimedOut() bool { return m.Redis.Kind == redis.Nil }

// MinTTL is the lower bound on the remaining TTL that [ServeLate] gives to keys.
const MinTTL = 47 * time.Millisecond

type redisServer struct {
	core          *rdcore.Core
	subscriptions map[subscription]bool
}

type subscription struct {
	session int32
	channel string
}

// NewRedis returns a model of a single Redis server without persistence.
func NewRedis(lease time.Duration) *Model {
	return newModel(&redisServer{rdcore.New(), map[subscription]bool{}}, lease)
}

func (s *redisServer) clone() server {
	return &redisServer{s.core.Clone(), maps.Clone(s.subscriptions)}
}

func (s *redisServer) apply(op Op, from *State, e *Effect) {
	setExpiry := func(end func(Record) int64) {
		for _, r := range KeyRecords(s.core) {
			if r.Kind == Volatile {
				s.core.MoveExpiry(r.Name, end(r))
			}
		}
	}
	switch op.Kind {
	case Serve:
		s.serve(op, from.now, e)
		if e.ReadsTTL {
			// The request may have skipped a renewal because enough of the TTL was left, so count those keys as
			// renewed. ServeLate covers the case in which little is left.
			e.Renewals = slices.Concat(e.writtenSubjects, renewableKeys(op, from))
		}
	case ServeLate:
		soon := from.now + op.Arg
		setExpiry(func(r Record) int64 { return min(r.ExpiresAt, soon) })
		s.serve(op, from.now, e)
		setExpiry(func(r Record) int64 {
			if i := Find(from.Records, r.Name); i >= 0 && r.ExpiresAt == soon && from.Records[i].Kind == Volatile {
				if from.Records[i].ExpiresAt > soon { // rewriting the same expiry is not a renewal
					e.Renewals = slices.DeleteFunc(e.Renewals, func(name string) bool { return name == r.Name })
				}
				return from.Records[i].ExpiresAt
			}
			return r.ExpiresAt
		})
	case Disconnect, EndSession:
		s.core.Leave(int64(op.Session))
		maps.DeleteFunc(s.subscriptions, func(k subscription, _ bool) bool { return k.session == op.Session })
	case Remove:
		s.core.Do(from.now, "DEL", from.Records[op.Arg].Name)
	case Advance:
		setExpiry(func(r Record) int64 { return r.ExpiresAt + op.Arg })
	case TimeOut:
		s.core.Unblock(int64(op.Session))
		e.Notifications = []Notification{{int(op.Session), &Message{Topic: Wakeup}}}
	case Failover:
		s.core = rdcore.New()
		clear(s.subscriptions)
	}
}

// renewableKeys returns the keys whose expiry a request would extend if it ran a millisecond later. The delay is needed
// because a renewal such as "PEXPIRE ... GT" has no effect until the clock has advanced.
func renewableKeys(op Op, from *State) (keys []string) {
	later := from.server.clone().(*redisServer)
	later.serve(op, from.now+1, &Effect{})
	for _, r := range KeyRecords(later.core) {
		if i := Find(from.Records, r.Name); i >= 0 && r.ExpiresAt > from.Records[i].ExpiresAt {
			keys = append(keys, r.Name)
		}
	}
	return keys
}

func (s *redisServer) serve(op Op, now int64, e *Effect) {
	args := op.Request.Command
	e.Reply = &Message{Redis: redis.Number(0)}
	switch args[0] {
	case "SUBSCRIBE":
		s.core.Subscribe(int64(op.Session), args[1])
		s.subscriptions[subscription{op.Session, args[1]}] = true
		return
	case "UNSUBSCRIBE":
		s.core.Unsubscribe(int64(op.Session), args[1])
		delete(s.subscriptions, subscription{op.Session, args[1]})
		return
	}
	s.core.SetTracer(func(command string) {
		switch redisCommands[command] {
		case undeclared:
			e.Unmodelled = command
		case readsTTL:
			e.ReadsTTL = true
		case readsClock:
			e.ReadsClock = true
		}
	})
	out := s.core.Serve(now, int64(op.Session), args...)
	s.core.SetTracer(nil)
	e.Reply.Redis = out.Reply
	e.Reply.Blocked = out.Blocked
	for _, write := range out.Effects {
		if write[0] != "PUBLISH" {
			e.writtenSubjects = append(e.writtenSubjects, write[1])
		}
		setsWithExpiry := write[0] == "SET" && slices.Contains(write[3:], "PXAT")
		if write[0] == "PEXPIREAT" || setsWithExpiry {
			e.Renewals = append(e.Renewals, write[1])
		}
	}
	for _, p := range out.Pushes {
		e.Notifications = append(e.Notifications, Notification{int(p.To), &Message{Topic: p.Channel}})
	}
	for _, w := range out.Wakeups {
		e.Notifications = append(e.Notifications, Notification{int(w.To), &Message{Topic: Wakeup, Redis: w.Reply}})
	}
}

func (s *redisServer) inspect() ([]Record, string) {
	return KeyRecords(s.core), fmt.Sprint(s.subscriptions, s.core.HiddenState()) // fmt sorts the keys of a map
}

// KeyRecords returns the records of a Redis server.
func KeyRecords(core *rdcore.Core) (records []Record) {
	for name, k := range core.All() {
		r := Record{Name: name, Subject: name, Value: k.Text, Composite: k.Fields > 0}
		if k.Volatile {
			r.Kind = Volatile
			r.ExpiresAt = k.Expires
		}
		records = append(records, r)
	}
	return records
}
