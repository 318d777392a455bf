// Package zkcore implements the request processing of a single ZooKeeper server. It is intended for Lockstep's own use.
// It follows 3.8.0 or 3.9, and package zk names each difference between them.
//
// A user of package fakezk needs only [Options], which configures a server. To drive a core directly, create it with [New], open
// a session with [Core.Connect], and call [Core.Request] and [Core.Expire].
//
// # Design
//
// A [Core] is a deterministic state machine with no network, clock or goroutines. The caller supplies the time and
// session for each request, and receives replies and watch events as values. The simulator, the model checker, the test
// server and the conformance tests all use the same core.
//
// As on a real server, a write has two phases. [Core.Prepare] (PrepRequestProcessor) validates the request against the
// tree and pending writes, assigns a zxid and produces a [Txn]. [Core.Apply] (FinalRequestProcessor and DataTree) is
// the only code that modifies the tree, and it cannot fail. Servers that apply the same transactions have the same
// tree.
//
// Znodes, sessions and watches are stored in slices, called slabs, and refer to each other by index, called a position.
// This makes a Core cheap to copy.
//
// To follow a lock through the server, read request.go (dispatch), prepare_create.go (sequence numbers and ephemeral
// znodes), trigger.go (watches) and expiry.go (session expiry).
package zkcore
