// Package realredis runs scenarios on real Redis servers and sentinels, and produces the same kind of trace as the
// simulator.
//
// Every message passes through an in-process network, which records it and injects faults. A client's command crosses
// that network and is then sent on the client's own connection. Servers and sentinels know each other
// only by the addresses of proxies, which feed the same network.
//
// Keys, TTLs, roles and failovers are read from the servers on separate connections. One goroutine delivers a message
// and reads its effects while it holds the world's mutex, so each change is attributed to the right event and no fault
// can separate the two.
//
// # Sources of the trace
//
//   - Keys, values and TTLs come from the server, which is read after each keyspace notification.
//   - An expiry comes from the "expired" notification. One during a restart or a promotion is marked as inferred.
//   - Roles and failovers come from ROLE, and from the sentinels' events.
//   - Replicated writes and votes come from the network. Heartbeats are omitted, and a repeated sentinel message is
//     recorded at most once a second.
package realredis
