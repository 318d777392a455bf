package redis

import (
	"errors"
	"strings"
)

// Error is an error reply from a server: an upper-case code, a space and a message. Two Errors with the same code match
// under [errors.Is].
type Error string

//i18n:ignore Redis's own words
const (
	// ErrWrongType means that the key holds a value of another type.
	ErrWrongType Error = "WRONGTYPE Operation against a key holding the wrong kind of value"
	// ErrReadOnly means that a write was sent to a replica.
	ErrReadOnly Error = "READONLY You can't write against a read only replica."
	// ErrLoading means that the server has just started and is still loading its data.
	ErrLoading Error = "LOADING Redis is loading the dataset in memory"
	// ErrNoScript means that the script of an EVALSHA is not in the server's cache.
	ErrNoScript Error = "NOSCRIPT No matching script. Please use EVAL."
)

func (e Error) Error() string { return string(e) }

// Code returns the error's first word, such as "WRONGTYPE".
func (e Error) Code() string {
	code, _, _ := strings.Cut(string(e), " ")
	return code
}

// Is reports whether target is an Error with the same code.
func (e Error) Is(target error) bool {
	t, ok := target.(Error)
	return ok && t.Code() == e.Code()
}

// Errors detected by the client.
var (
	// ErrConnectionLost means that the connection broke before the reply, or could not be made.
	ErrConnectionLost = errors.New("redis: connection lost")
	// ErrTimeout means that the reply did not arrive in time.
	ErrTimeout = errors.New("redis: request timed out")
	// ErrNoMaster means that no sentinel responded, or that none reported a reachable master.
	ErrNoMaster = errors.New("redis: no sentinel reported a reachable master")
)
