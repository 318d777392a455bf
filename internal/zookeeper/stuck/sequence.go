package stuck

import (
	"cmp"
	"math"
	"strings"

	"lockstep/internal/zookeeper/lockname"
	"lockstep/zk"
)

// sequenceNumber returns the signed sequence number at the end of a path, or "".
func sequenceNumber(path string) string {
	_, number, _ := lockname.SplitSequence(path)
	return number
}

// trimSequence returns a path without its sequence number.
func trimSequence(path string) string {
	prefix, _, _ := lockname.SplitSequence(path)
	return prefix
}

// sequenceRank returns a sort key for a path's sequence number, or -1 if the path has none. Negative numbers rank after
// positive ones, because a server assigns them only after its counter has overflowed.
func sequenceRank(path string) int64 {
	switch _, number, seq := lockname.SplitSequence(path); {
	case number == "":
		return -1
	case seq < 0:
		return seq + 1<<32
	default:
		return seq
	}
}

func compareSequence(a, b string) int {
	return cmp.Or(cmp.Compare(sequenceRank(a), sequenceRank(b)), strings.Compare(a, b))
}

// compareEntries orders the entries of a queue by sequence number. Entries with the same number are ordered by
// creation.
func compareEntries(a, b *znode) int {
	created := func(z *znode) int64 {
		if z.stat == nil {
			return 0
		}
		return int64(z.stat.Czxid)
	}
	return cmp.Or(cmp.Compare(sequenceRank(a.path), sequenceRank(b.path)), cmp.Compare(created(a), created(b)))
}

// isSequential reports whether the server appears to have appended the digits at the end of a path. A sequence number
// is below the parent's cversion until that wraps around; an application's own ID, such as an order number, rarely is.
func (s *snapshot) isSequential(path string) bool {
	_, number, seq := lockname.SplitSequence(path)
	parent := s.znodes[zk.Parent(path)]
	switch {
	case number == "" || seq > math.MaxInt32:
		return false
	case parent == nil || parent.stat == nil || parent.wrapped:
		return true
	}
	return seq >= 0 && uint32(seq) < uint32(parent.stat.Cversion) || fromLibrary(path)
}

// isWrappedEntry reports whether a child's name ends in a negative number that appears to come from its parent's
// overflowed sequence counter.
func isWrappedEntry(name string, parent zk.Stat) bool {
	_, _, seq := lockname.SplitSequence(name)
	// Cversion counts both creations and deletions, so adding the number of remaining children yields twice the number
	// of creations, which is the sequence counter. Doubling discards the counter's sign bit.
	doubled := uint32(parent.Cversion) + uint32(parent.NumChildren)
	return seq < 0 && (hasLockName("/"+name) || uint32(seq)*2 < doubled)
}
