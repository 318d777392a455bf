package fault

// This file lists the fault operations that the real backends support. It uses no network, so that a front end can decide
// what to offer.

// The operations that are supported on each kind of node.
const (
	RealZooKeeperClientOps = Machines | Links | LoseRequest | LoseReply | Sessions | Clocks
	RealRedisClientOps     = Machines | Links | Connections | Clocks
	RealServerOps          = Machines | Links
)
