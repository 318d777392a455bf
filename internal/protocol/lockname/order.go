package lockname

import (
	"cmp"
	"slices"
	"strings"
)

// ComparePaths orders znodes as a tree is read: a parent precedes its children. Among siblings, plain names come first
// in alphabetical order, followed by the sequential znodes in the order of their sequence numbers.
func ComparePaths(a, b string) int {
	return slices.CompareFunc(strings.Split(a, "/"), strings.Split(b, "/"), func(a, b string) int {
		return cmp.Or(cmp.Compare(creationRank(a), creationRank(b)), strings.Compare(a, b))
	})
}

// creationRank returns -1 for a name without a sequence number. The negative numbers that follow an overflow rank last.
func creationRank(name string) int64 {
	if _, number, seq := SplitSequence(name); number != "" {
		return int64(uint32(seq))
	}
	return -1
}
