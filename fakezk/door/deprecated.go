// Package door forwards to the server that Lockstep runs for real ZooKeeper clients.
//
// Deprecated: Use package [lockstep/zktest] to test Go code against an in-memory ZooKeeper.
package door

import (
	"lockstep/fakezk/zkcore"
	"lockstep/internal/realio/zkserver"
)

const (
	// Refused prefixes the reply to a control command that was rejected.
	//
	// Deprecated: Use package [lockstep/zktest].
	Refused = zkserver.ErrorPrefix
	// Version is the ZooKeeper version that the server reports.
	//
	// Deprecated: Use package [lockstep/zktest].
	Version = zkserver.Version
)

type (
	// Beyond describes the real servers behind a proxy.
	//
	// Deprecated: Use package [lockstep/zktest].
	Beyond = zkserver.ProxyConfig
	// Room limits the size of a recording.
	//
	// Deprecated: Use package [lockstep/zktest].
	Room = zkserver.RecordLimits
	// Server is a standalone in-memory ZooKeeper server, or a proxy for real servers.
	//
	// Deprecated: Use package [lockstep/zktest].
	Server = zkserver.Server
	// Tap observes each message of a session, and may return a fault to inject into a request.
	//
	// Deprecated: Use package [lockstep/zktest].
	Tap = zkserver.Tap
)

// New returns an in-memory server that reports noteworthy events to log.
//
// Deprecated: Use package [lockstep/zktest].
func New(o zkcore.Options, log func(string)) *Server { return zkserver.New(o, log) }

// Lead returns a proxy for real servers that reports noteworthy events to log.
//
// Deprecated: Use package [lockstep/zktest].
func Lead(b Beyond, log func(string)) *Server { return zkserver.NewProxy(b, log) }
