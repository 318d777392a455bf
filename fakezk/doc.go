// Package fakezk provides the ZooKeeper servers and client library for the simulator. Import it, with package sim, to
// run Go code against simulated ZooKeeper. To test a real client, use package zktest.
//
// # Entry points
//
//   - [NewServer] returns a standalone server, and [NewEnsemble] the members of an ensemble. Add them to a [sim.World].
//   - [NewProcess] returns a client that runs a function.
//   - [Process.ZK] returns that client's session, a [zk.Client]. Package realzk implements the same interface.
//
// # Design
//
// The package connects the state machines in packages zkcore and zab to the simulator's clock and network. The client follows
// the behavior and timing of go-zookeeper, the library that Lockstep uses with real servers.
//
// In an ensemble, the leader's core prepares each write as a transaction, Zab commits it, and every member applies it
// in zxid order. A [Member] connects one core to one Zab peer. It preserves the order of each session's requests,
// forwards writes to the leader, replies once it has applied them, and stops serving when it loses the quorum. It
// performs all pending effects of the core and peer before handling its next input.
package fakezk
