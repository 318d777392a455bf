// Package stuck inspects the locks on a running ZooKeeper ensemble. It reports holders, waiters
// and likely problems, and never modifies a znode.
//
// ZooKeeper has no notion of a lock, so an inspection works from evidence. It reads znodes and the
// output of the "dump", "wchp" and "cons" commands, recognizes locks by their names and watches, and then
// diagnoses each lock. A problem is reported only if two scans half a second apart agree on it.
// An entry whose role the evidence does not settle is reported as undetermined, with the reason.
//
// Deletion is suggested only for a recognized lock whose session is connected to no server, or for
// a persistent znode that the caller has declared to be a lock.
package stuck
