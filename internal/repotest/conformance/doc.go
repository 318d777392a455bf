// Package conformance compares the simulated ZooKeeper server with a real one, byte for byte.
// It contains only tests. They also try every fault on every backend.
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
//
// # Excluded cases
//
// The generator excludes the cases in which a real server is nondeterministic or fails:
//
//   - After closeSession, an unknown opcode or failed authentication, it may answer further requests. The model never
//     does.
//   - If closeSession comes right after a create, the order of deletions varies.
//   - Requests right after setACL or a malformed multi may see the old ACL or the prepared part.
//   - The reply to an authentication can overtake those of the requests just before it.
//   - In 3.9, a check outside a multi is an unknown opcode, whose reply can overtake those of the requests next to it.
//   - When a connected session expires, its last events may be lost.
//   - For an ACL entry with a null ID, it reports the first invalid entry. The model calls the request malformed.
//   - After createSession as a request with a short timeout, the session expires unless another packet arrives.
//   - After addWatch with a null path, the connection cannot be closed.
//   - createTTL with a negative TTL and a non-TTL mode stops it. The model returns BadArguments.
//
// # Other tests
//
// Other tests repeat the comparison over TCP, replay captured exchanges, and cover four-letter commands, handshakes and
// cleanup.
package conformance
