package wire

import (
	"fmt"

	"lockstep/zk"
)

// Error describes where and why decoding failed.
type Error struct {
	Record  string // record being decoded, such as "getData request"
	Field   string // field being decoded, such as "path"
	Offset  int    // byte offset in the body
	Problem string // what was found and what was expected
}

func (e *Error) Error() string {
	return fmt.Sprintf("wire: %s: %s at byte %d: %s", e.Record, e.Field, e.Offset, e.Problem)
}

// RequestError reports a request with a valid header and a malformed record. A server answers it with
// [zk.ErrMarshalling] and keeps the connection open.
type RequestError struct {
	Xid int32
	Op  zk.Op
	Err *Error
}

func (e *RequestError) Error() string { return e.Err.Error() }
func (e *RequestError) Unwrap() error { return e.Err }
