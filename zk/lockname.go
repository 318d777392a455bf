package zk

import "lockstep/internal/zookeeper/lockname"

// SequenceNumber returns the sequence number at the end of a znode's name, or "" if there is none. The number has ten
// digits, with leading zeros, so comparing two results as strings compares the numbers.
func SequenceNumber(name string) string { return lockname.SequenceNumber(name) }
