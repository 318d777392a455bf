// Package zkserver serves real ZooKeeper clients, with fault injection and recording.
//
// A server created by [New] answers requests from an in-memory [zkcore.Core]. A server created by
// [NewProxy] is a proxy: it forwards bytes unchanged to real servers and infers their state from the
// traffic. In both cases, [Server.Record] captures the activity as a trace.
//
// To check a user's program, package internal/program steps one [Manual] for each schedule. Its
// requests are executed in memory ([NewManual]) or by real servers ([NewManualProxy]).
//
// # Concurrency
//
// One mutex guards the server, and it is never held while waiting for a client. Each connection has
// a goroutine that reads requests and writes replies. Short-lived goroutines write the output for
// other connections, such as watch notifications.
//
// Connections come from a listener ([Server.Serve]) or an in-memory pipe ([Server.Dial]). With
// pipes, an in-memory server does no network I/O, so it can run in a testing/synctest bubble.
//
// # Faults
//
// Each direction of a connection has a queue that holds messages in order during a delay or
// partition. Faults apply to a session and persist across reconnects.
//
// # Text commands
//
// A connection that begins with text carries a single command: either one of ZooKeeper's
// four-letter commands, or a line such as "ctl drop reply /lock". There is no ambiguity, because a
// valid frame length never looks like text. A proxy takes the latter only from its own user, through
// [Control].
package zkserver
