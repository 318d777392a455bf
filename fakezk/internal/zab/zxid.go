package zab

import "fmt"

// A Zxid identifies a transaction. The high 32 bits are the epoch of the leader that proposed it, and the low 32 bits
// are a counter that starts at 1. Counter 0 denotes the epoch itself, and zxid 0 means no transaction.
type Zxid int64

const maxCounter = 1<<32 - 1

// MakeZxid returns the zxid with the given epoch and counter.
func MakeZxid(epoch, counter int64) Zxid { return Zxid(epoch<<32 | counter) }

// Epoch returns the epoch of the leader that proposed the transaction.
func (z Zxid) Epoch() int64 { return int64(z) >> 32 }

// Counter returns the transaction's number within its epoch.
func (z Zxid) Counter() int64 { return int64(z) & maxCounter }

func (z Zxid) String() string { return fmt.Sprintf("0x%x", int64(z)) }

// follows reports whether z can directly follow last in a log: it is the next zxid of the same epoch, or the first of a
// later one.
func (z Zxid) follows(last Zxid) bool {
	return z == last+1 || z.Counter() == 1 && z.Epoch() > last.Epoch()
}
