// Package golocks provides exclusive ZooKeeper locks as test material for
// locktest and check: three correct locks, and variants with one mistake each.
//
// The locks and their verdicts are model-written. The model reasoned from the
// source of github.com/go-zookeeper/zk v1.0.4. It did not read or run Lockstep,
// and it did not run the locks. A verdict is a prediction, not an observation.
//
// The library opens a new session by itself after an expiry, so any request can
// run in a later session than the request before it. The correct locks therefore
// identify their znodes by a token that is unique to one call of Lock.
package golocks
