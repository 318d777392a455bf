package redis

import "time"

// Source is an event source that a client can wait for. Sources are compared with ==, and String describes the awaited
// event. It is interchangeable with zk.Source.
type Source interface{ String() string }

// Client is the interface through which a lock uses one Redis server, or the current master of a replicated group.
// Every call blocks until the reply arrives, the connection is lost or the call times out. An error reply is returned
// as an [Error].
//
// After [ErrConnectionLost] or [ErrTimeout] the caller cannot know whether a write was executed, and the client does
// not retry it. The next call reconnects if necessary.
//
// Durations are sent in milliseconds, rounded down.
type Client interface {
	// Set stores a string, replacing any previous value and time to live. It returns false if the condition NX or XX
	// was not met.
	Set(key, value string, options ...SetOption) (bool, error)
	// Get returns the value of a key, and reports whether the key exists.
	Get(key string) (string, bool, error)
	// Del deletes keys and returns the number that existed.
	Del(keys ...string) (int, error)
	// Exists reports whether a key exists.
	Exists(key string) (bool, error)
	// Incr increments the integer at key and returns the new value. A missing key counts as 0.
	Incr(key string) (int64, error)

	// PExpire sets a key's time to live, and reports whether the key exists. A ttl of 0 or less deletes the key.
	PExpire(key string, ttl time.Duration) (bool, error)
	// PTTL returns a key's remaining time to live, or NoKey or NoExpiry.
	PTTL(key string) (time.Duration, error)

	// HSet sets one field of a hash, and reports whether the field is new.
	HSet(key, field, value string) (bool, error)
	// HGet returns the value of a field of a hash, and reports whether the field exists.
	HGet(key, field string) (string, bool, error)
	// HExists reports whether a field of a hash exists.
	HExists(key, field string) (bool, error)
	// HIncrBy adds by to the integer in a field of a hash and returns the new value. A missing key or field counts
	// as 0.
	HIncrBy(key, field string, by int64) (int64, error)
	// HDel deletes fields of a hash and returns the number that existed. Deleting the last field deletes the hash.
	HDel(key string, fields ...string) (int, error)
	// HLen returns the number of fields in a hash, or 0 if the key does not exist.
	HLen(key string) (int, error)

	// Eval runs a Lua script atomically.
	Eval(script string, keys []string, args ...string) (Reply, error)

	// Publish sends a message to the channel's current subscribers and returns their number. The message is not stored
	// for later subscribers.
	Publish(channel, message string) (int, error)
	// Subscribe subscribes to a channel, and returns once the server has confirmed it.
	Subscribe(channel string) (Subscription, error)

	// Wait blocks until the given number of replicas have acknowledged this connection's writes, or until the timeout
	// (0 for none) expires. It returns the number of replicas that have acknowledged them. The writes are not rolled
	// back if there are too few.
	Wait(replicas int, timeout time.Duration) (int, error)
}

// Special results of PTTL, for a missing key and for a key without a time to live.
const (
	NoKey    time.Duration = -2
	NoExpiry time.Duration = -1
)

// Subscription is a source that fires once for each message, and when its connection is lost. Messages published while
// it is disconnected are missed. The client subscribes again with its next command.
type Subscription interface {
	Source
	// Message returns the message that ended the latest wait, or "" if the connection was lost.
	Message() string
	// Close ends the subscription. The caller must not wait for the subscription afterwards.
	Close() error
}

// SetOption is an option of [Client.Set].
type SetOption struct{ args []string }

var (
	// NX sets the key only if it does not exist, and XX only if it does.
	NX = SetOption{[]string{"NX"}}
	XX = SetOption{[]string{"XX"}}
)

// PX returns an option that sets a time to live, which must be at least 1 ms.
func PX(ttl time.Duration) SetOption { return SetOption{[]string{"PX", Millis(ttl)}} }
