package zkclient

import (
	"errors"
	"io"
	"slices"
	"syscall"
)

// wsaConnReset is WSAECONNRESET, which Windows reports in place of ECONNRESET.
const wsaConnReset = syscall.Errno(10054)

// Dropped reports whether err means that the server closed or reset a connection. ZooKeeper does this to a new
// connection, without giving a reason, if it has no quorum or if the client's address has reached maxClientCnxns.
func Dropped(err error) bool {
	return slices.ContainsFunc([]error{io.EOF, syscall.ECONNRESET, syscall.EPIPE, wsaConnReset},
		func(target error) bool { return errors.Is(err, target) })
}
