// Package rdcore executes the commands of one Redis 7.0 server.
//
// A [Core] is a deterministic state machine without connections or a clock. The caller supplies the time, and receives
// the reply, the effects for replicas and the messages for subscribers.
//
// Writes are replicated by effect: a TTL becomes an absolute time, a script becomes the writes it made, and an expiry
// becomes a DEL. The data that a replica stores therefore never depends on the replica's clock.
//
// Only commands that locks use are implemented. Any other valid command or option gets an UNSUPPORTED error, which a
// script cannot catch. There is one database, and keys are never evicted.
package rdcore
