package redis

import (
	"strconv"
	"time"
)

// Source is an event source that a client can wait for. Sources are compared with ==, and String describes the awaited
// event. It is interchangeable with zk.Source.
type Source interface{ String() string }

// Client is the interface through which a lock uses one Redis server, or the current master of a replicated group.
// Every call blocks until the reply arrives, the connection is lost or the call times out.
//
// After [ErrConnectionLost] or [ErrTimeout] the caller cannot know whether a write was executed, and the client does
// not retry it. The next call reconnects if necessary.
type Client interface {
	// Do sends a command. It returns an error only if no valid reply arrived; an error reply is returned as a [Reply]
	// of kind [Failure].
	Do(command ...string) (Reply, error)
	// Subscribe subscribes to a channel, and returns once the server has confirmed it. An error reply is returned
	// as an [Error].
	Subscribe(channel string) (Subscription, error)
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
	// Close ends the subscription. The caller must not wait for the subscription afterwards.
	Close() error
}

// Millis formats a duration as a command argument in whole milliseconds, rounded down.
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
