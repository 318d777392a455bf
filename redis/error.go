package redis

import (
	"errors"
	"strings"
)

// Error is what a server says when it refuses: a code in capitals, a space, and a text. With
// errors.Is two of one code are the same.
type Error string

const (
	// ErrWrongType: the key holds another kind of value.
	ErrWrongType Error = "WRONGTYPE Operation against a key holding the wrong kind of value"
	// ErrReadOnly: a replica was asked to write.
	ErrReadOnly Error = "READONLY You can't write against a read only replica."
	// ErrLoading: the server was started a moment ago and still reads what it had saved.
	ErrLoading Error = "LOADING Redis is loading the dataset in memory"
	// ErrNoScript: the script of an EVALSHA is not in the server's cache.
	ErrNoScript Error = "NOSCRIPT No matching script. Please use EVAL."
)

func (e Error) Error() string { return string(e) }

// Code is the first word.
func (e Error) Code() string {
	code, _, _ := strings.Cut(string(e), " ")
	return code
}

// Is compares codes.
func (e Error) Is(target error) bool {
	t, ok := target.(Error)
	return ok && t.Code() == e.Code()
}

// What a client finds out by itself.
var (
	// ErrConnectionLost: the connection broke before the reply, or none could be made.
	ErrConnectionLost = errors.New("redis: connection lost")
	// ErrTimeout: the reply did not come in time.
	ErrTimeout = errors.New("redis: request timed out")
	// ErrNoMaster: no sentinel could be asked, or none knows a master that can be reached.
	ErrNoMaster = errors.New("redis: no sentinel reported a reachable master")
)
