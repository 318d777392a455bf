package fakezk

import (
	"lockstep/internal/zookeeper/wire"
	"lockstep/zk"
)

// Calls from a process's tasks to its client library.

type (
	// A serverRequest asks the library to send a request to the server. If the request sets a watch, the watch field is
	// the ID of the source to fire. The embedded message is sent without copying unless the request has to be queued.
	serverRequest struct {
		requestMsg
		watch uint32
	}
	stateRequest   struct{}
	sourcesRequest struct{ lost, disconnected uint32 }
)

type (
	stateAnswer struct {
		state       zk.State
		session     int64
		reconnected bool
	}
	eventAnswer zk.Event
)

// errorReply returns a reply for a request that the library completes locally, without a response from the server.
func errorReply(err zk.Error) *replyMsg { return &replyMsg{hdr: wire.Header{Err: err}} }
