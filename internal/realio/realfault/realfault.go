// Package realfault lists the fault operations that the real backends support. It uses no network, so that a front end can decide
// what to offer. It is intended for Lockstep's own use.
package realfault

import "lockstep/trace/fault"

// The operations that are supported on each kind of node.
const (
	ZooKeeperClient = fault.Machines | fault.Links | fault.LoseRequest | fault.LoseReply | fault.Sessions | fault.Clocks
	RedisClient     = fault.Machines | fault.Links | fault.Connections | fault.Clocks
	Server          = fault.Machines | fault.Links
)
