package redis

import (
	"errors"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"
)

// IsBlockingPop reports whether the command with the given upper-case name waits for a list to have an element.
func IsBlockingPop(name string) bool { return slices.Contains(blockingPops, name) }

var blockingPops = []string{"BLPOP", "BRPOP", "BLMOVE", "BRPOPLPUSH"}

// MentionsBlockingPop reports whether source code contains the name of such a command, in any case.
func MentionsBlockingPop(source string) bool {
	source = strings.ToUpper(source)
	return slices.ContainsFunc(blockingPops, func(name string) bool { return strings.Contains(source, name) })
}

// maxBlockMillis caps a command's blocking time at ten years, so that deadlines computed from it do not overflow.
const maxBlockMillis = 10 * 365 * 24 * 3600 * 1000

// BlockTime reports whether the server may delay the reply to a command, and for how long at most. If blocks is true, a
// limit of zero means forever.
func BlockTime(args []string) (limit time.Duration, blocks bool) {
	if len(args) < 3 || args[0] != "WAIT" && !IsBlockingPop(args[0]) {
		return 0, false
	}
	n, err := strconv.ParseFloat(args[len(args)-1], 64)
	if err != nil || n < 0 || math.IsNaN(n) {
		return 0, false
	}
	if args[0] != "WAIT" {
		n *= 1000
	}
	return time.Duration(min(math.Ceil(n), maxBlockMillis)) * time.Millisecond, true
}

// ReplyTimeout extends a client's usual timeout by the time for which a command may block. Zero means no timeout, both
// as the argument and as the result.
func ReplyTimeout(timeout time.Duration, args []string) time.Duration {
	limit, blocks := BlockTime(args)
	if timeout == 0 || blocks && limit == 0 {
		return 0
	}
	return timeout + limit
}

// ErrBlocked is returned for a request made while another task of the same client is in a blocking pop. A client has
// only one connection to each server, so the request would have to wait for the pop. It fails instead, because a real
// client with a connection pool would not wait.
var ErrBlocked = errors.New("redis: the connection is blocked by another command")
