// Package rediscmd describes Redis commands for the code on both sides of a connection: which ones block, how a
// transaction travels as one request, and which ones Lockstep does not simulate.
package rediscmd

import (
	"errors"
	"math"
	"strconv"
	"time"
)

// IsBlockingPop reports whether a command waits for a list to have an element.
func IsBlockingPop(name string) bool {
	return name == "BLPOP" || name == "BRPOP" || name == "BLMOVE" || name == "BRPOPLPUSH"
}

// maxBlockMillis is ten years. It keeps sums of durations from overflowing.
const maxBlockMillis = 10 * 365 * 24 * 3600 * 1000

// BlockTime reports whether the server may hold back the reply to a command, and for how long. Zero means forever.
func BlockTime(words []string) (limit time.Duration, blocks bool) {
	if len(words) < 3 || words[0] != "WAIT" && !IsBlockingPop(words[0]) {
		return 0, false
	}
	n, err := strconv.ParseFloat(words[len(words)-1], 64)
	if err != nil || n < 0 || math.IsNaN(n) {
		return 0, false
	}
	if words[0] != "WAIT" {
		n *= 1000
	}
	return time.Duration(min(math.Ceil(n), maxBlockMillis)) * time.Millisecond, true
}

// ReplyTimeout extends a client's usual timeout by the time for which a command may block. Zero means forever.
func ReplyTimeout(usual time.Duration, words []string) time.Duration {
	limit, blocks := BlockTime(words)
	if usual == 0 || blocks && limit == 0 {
		return 0
	}
	return usual + limit
}

// ErrBlocked refuses a request while another task of the client is in a blocking pop. A client has one connection to
// each server, so the request would wait, where a connection pool would send it at once.
var ErrBlocked = errors.New("redis: the connection is blocked by another command")
