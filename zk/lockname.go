package zk

import "lockstep/internal/protocol/lockname"

// ClassifyLockName reports whether a znode's name follows a client library's convention for locks, and whether it denotes
// a shared lock.
func ClassifyLockName(name string) (known, shared bool) { return lockname.Classify(name) }

// SequenceNumber returns the sequence number at the end of a znode's name, or "" if there is none.
func SequenceNumber(name string) string { return lockname.SequenceNumber(name) }
