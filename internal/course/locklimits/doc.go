// Package locklimits says which faults break each lock that Lockstep presents as working. The declarations are in
// limits.yaml, and this package's tests compare them with runs.
//
// # Cases
//
// The tests try these cases on each lock:
//
//   - The cases of "lockstep check", with --writes if the lock issues tokens. A semaphore also gets one
//     crash for each permit, and a ZooKeeper lock an expiry with --new-session.
//   - A replaced parent, alone or with an expiry, for a ZooKeeper lock that issues tokens. This is the grader's search
//     with two clients. Without an expiry, each client acquires the lock twice.
//   - A reused name, for a ZooKeeper queue that issues tokens. In one scripted run, a paused client's session expires,
//     an operator replaces the parent, and the client continues in a new session. The case is listed only if an update is lost.
//   - Slow links, alone or with a broken connection, a client's pause, or a server's crash or partition. Each case has
//     seeded random runs, whose number and delays docs/checking.md gives.
//
// If two cases try the same kind of fault and only one finds a violation, the other is not listed.
package locklimits
