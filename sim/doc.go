// Package sim is a deterministic discrete-event simulator with virtual time, nodes, a network and faults. It knows nothing
// about ZooKeeper or locks. To run a lesson in it, use package scenarios.
//
// # Entry points
//
//   - [New] returns an empty [World].
//   - [World.Add] adds a server or a client, and [World.Start] starts it. [NewProc] makes a client of blocking code.
//   - [World.Step] and [World.RunFor] advance the world, and [World.Inject] injects a fault.
//   - [World.Close] stops its processes.
//
// The other names serve the implementation of a [Node], such as the servers of package fakezk.
//
// # Model
//
// A [World] holds state machines, called nodes, and an agenda of pending messages and timers. The code that runs a
// world is its driver. A driver either calls [World.Step], which takes the item that is due first, or picks from
// [World.Choices]. The simulator does not depend on the wall clock, goroutine order, global randomness or map order, so
// a run is reproducible if its nodes are deterministic too.
//
// [World.Take] lets the user or a counterexample choose another order than that in which items are due.
//
// Clients and servers are both nodes, so a crash, pause or partition means the same for either. A fault that is specific
// to a service, such as session expiry, is passed to the node.
//
// A process ([Proc]) is a node that runs blocking code on coroutines. A crash unwinds the coroutines with a private
// panic, and deferred calls cannot affect the world.
//
// Links preserve order, like TCP. A partition holds messages back until it heals, and prevents new connections. When a
// node crashes, its messages in flight still arrive, followed by a [Hangup] on each of its connections.
//
// A world cannot be copied, because a coroutine cannot. To branch a run, replay it from the start.
package sim
