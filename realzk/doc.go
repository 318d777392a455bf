// Package realzk runs scenarios on a real ZooKeeper ensemble and produces the same kind of trace as the simulator.
//
// # Entry points
//
//   - [New] connects to an ensemble and returns a [World], which is a backend for scenarios.Run. The example plays one plan
//     on the fake server and on a World.
//   - [Process.ZK] returns the session of a client's program, as a [zk.Client]. Package fakezk implements the same interface.
//   - [World.Close] ends the sessions and removes the run's znodes.
//
// Package realzk/ensemble starts local servers. The other names are intended for Lockstep's own use.
//
// # Clients
//
// Each client has a go-zookeeper session and one goroutine per task. Only one task of a client runs at a time, and
// tasks switch only at blocking calls, as in the simulator. The package adapts go-zookeeper so that expiry is final,
// events are never dropped, and requests wait until watches are restored after a reconnect. It also sends
// the requests that the library lacks, for the shell.
//
// # Tracing
//
// The library connects to an in-process tap, which decodes and records each frame before forwarding
// it. Unlike a TCP proxy, the tap knows when the library has read a frame. It can therefore detect
// exactly when a run is idle, and suspend deadlines during a pause. Only the driver's goroutine
// writes the trace, so the trace is safe to read between calls.
//
// TLS and digest authentication take place between the tap and the server, so a trace is the same
// with and without them, and never contains the credentials.
//
// No frame announces a session's expiry. A separate connection watches the lock directories, and
// events derived from it are marked as inferred. An expiry is recorded only on the evidence that
// expiry.go lists, and is attributed to the leader, which the command "srvr" reveals. If [Config.Ask] is
// set, the servers' statistics are also polled once a second with "mntr", "cons", "wchs" and "dump", where permitted.
//
// # Faults
//
// The tap implements partitions, delays and lost messages. A client crash unwinds the client's
// goroutines and closes its sockets. To expire a session, a second connection takes it over and
// closes it. Server faults require [Machines]. If all servers become unreachable without an
// injected fault, the run fails.
//
// # Isolation
//
// Each run uses a temporary znode as its chroot. It deletes the znode afterwards, unless the servers are temporary too.
package realzk
