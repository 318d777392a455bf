package fakezk

import (
	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// This file connects a simulated ZooKeeper to a real one.
//
// A simulated server passes everything that it executes to its [MirrorServer], which repeats it on a real ZooKeeper and supplies the
// real reply. The simulator thus decides the order of events, and ZooKeeper their results. This file holds only the
// interfaces, so that the simulator does not depend on the network; package internal/backend/follow implements them.

// A MirrorConn identifies a connection to a simulated server.
type MirrorConn struct {
	Session int64
	Number  int // the client's number for the connection
}

// A MirrorServer mirrors the simulated servers of a run. Session IDs and zxids in its arguments are simulated ones, and it does not
// retain requests or replies. A zxid argument is that of the transaction which the call is about to cause, if it causes one.
//
// Its methods report no errors. After an error or a difference they have no effect, and the run stops at the end of its step.
type MirrorServer interface {
	// Open creates a session.
	Open(session, zxid int64)
	// Expire ends a session.
	Expire(session, zxid int64)

	// Connect is called when a server accepts a connection for a session, and returns the real session's ID. The function
	// returns the last zxid that this server has applied.
	Connect(c MirrorConn, applied func() int64) (session int64)
	// Reject is called when a server tells a client that its session has ended.
	Reject(session int64)
	// Disconnect is called when a server drops a connection.
	Disconnect(c MirrorConn)

	// Execute is called just before a request takes effect.
	Execute(c MirrorConn, xid int32, req zk.Request, zxid int64)
	// Reply is called with the simulated reply to an executed request, and returns the body that the client receives.
	Reply(c MirrorConn, hdr wire.Header, body zk.Reply) zk.Reply
	// Notify is called when a server sends a watch event.
	Notify(c MirrorConn, e zk.Event)
}
