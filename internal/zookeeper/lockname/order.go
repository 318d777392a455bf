package lockname

import (
	"cmp"
	"strings"
)

// ComparePaths orders znodes as a tree is read: a parent precedes its children. Among siblings, plain names come first
// in alphabetical order, followed by the sequential znodes in the order of their sequence numbers.
func ComparePaths(a, b string) int {
	for {
		nameA, restA, moreA := strings.Cut(a, "/")
		nameB, restB, moreB := strings.Cut(b, "/")
		if nameA != nameB {
			return cmp.Or(cmp.Compare(creationRank(nameA), creationRank(nameB)), strings.Compare(nameA, nameB))
		}
		if !moreA || !moreB { // an ancestor comes first
			return cmp.Compare(len(a), len(b))
		}
		a, b = restA, restB
	}
}

// creationRank returns -1 for a name without a sequence number. The negative numbers that follow an overflow rank last.
func creationRank(name string) int64 {
	if _, number, seq := SplitSequence(name); number != "" {
		return int64(uint32(seq))
	}
	return -1
}
