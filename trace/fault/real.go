// Package realfault lists the fault operations that the real backends support. It uses no network, so that a front end can decide
// what to offer. It is intended for Lockstep's own use.
package realfault

import "lockstep/trace/fault"

// The operations that are supported on each kind of node.
const (
	RealZooKeeperClientOps = fault.Machines | fault.Links | fault.LoseRequest | fault.LoseReply | fault.Sessions | fault.Clocks
	RealRedisClientOps     = fault.Machines | fault.Links | fault.Connections | fault.Clocks
	RealServerOps          = fault.Machines | fault.Links
)
