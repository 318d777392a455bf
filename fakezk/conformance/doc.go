// Package conformance compares the simulated ZooKeeper server with a real one, byte for byte.
// It contains only tests and is intended for Lockstep's own use.
//
// The tests generate random sequences in which clients open sessions, send valid and malformed
// requests, reconnect and expire. Each step runs on both servers at the frame level, which also
// tests the codec. Session IDs, zxids, passwords and timestamps are normalized before comparison.
// Every step is valid in any state, so a failing sequence can be minimized by removing steps.
//
// The real server is asked for its version, and the simulated one follows the same version.
//
// # Isolation
//
// All sequences share one real server, but each has its own root znode and sessions. On the real
// server, the root's name is replaced with a unique name of the same length and Java hash code,
// which preserves the order of hash sets.
//
// # Timing
//
// Only one step is in flight at a time. After each step, an extra request on every connection
// confirms that all replies and events have arrived. To test expiry, a step waits for the real
// server and then expires the simulated session. A sequence is retried if the machine stalls long
// enough to expire a session unintentionally.
package conformance
