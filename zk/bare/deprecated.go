// Package bare is a minimal synchronous ZooKeeper client that does not reconnect or retry.
//
// Deprecated: Only Lockstep needs this package. It forwards to an internal one and gains no features.
package bare

import (
	"context"
	"net"

	"lockstep/internal/realio/zkclient"
	"lockstep/zk"
)

// MaxReply is the size in bytes of the largest reply that a session accepts.
//
// Deprecated: Only Lockstep needs this package.
const MaxReply = zkclient.MaxReply

// ErrUnknown reports that the session to resume has expired or was closed.
//
// Deprecated: Only Lockstep needs this package.
var ErrUnknown = zkclient.ErrUnknownSession

// Session is a ZooKeeper session and its connection.
//
// Deprecated: Only Lockstep needs this package.
type Session = zkclient.Session

// Dial connects to addr and opens or resumes a session. If events is not nil, it receives the watch events.
//
// Deprecated: Only Lockstep needs this package.
func Dial(ctx context.Context, addr string, req zk.ConnectRequest, events func(zk.Event)) (*Session, error) {
	return zkclient.Dial(ctx, addr, req, events)
}

// Open is like [Dial], but uses an existing connection, which it closes on failure.
//
// Deprecated: Only Lockstep needs this package.
func Open(ctx context.Context, nc net.Conn, req zk.ConnectRequest, events func(zk.Event)) (*Session, error) {
	return zkclient.Open(ctx, nc, req, events)
}
