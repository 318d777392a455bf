package recipe

import (
	"encoding/binary"
	"strings"
)

// sequenceDigits is the width of the sequence number that the server appends to a name (%010d).
const sequenceDigits = 10

// sequenceKey is a sort key for the ten-digit sequence number at the end of a name. The first eight digits are packed
// into head and the last eight into tail, so the two overlap. Integers compare much faster than strings, which matters
// because a queue of ten thousand clients makes 10⁸ comparisons.
type sequenceKey struct{ head, tail uint64 }

func (k sequenceKey) greater(other sequenceKey) bool {
	return k.head > other.head || k.head == other.head && k.tail > other.tail
}

// prefixMatcher recognizes names that start with a given prefix and end with a sequence number.
type prefixMatcher struct {
	prefix     string
	head, mask uint64 // first eight bytes of prefix and their mask, for a single comparison
}

func newPrefixMatcher(prefix string) prefixMatcher {
	var head, mask [8]byte
	for i := range copy(head[:], prefix) {
		mask[i] = 0xff
	}
	return prefixMatcher{prefix, binary.BigEndian.Uint64(head[:]), binary.BigEndian.Uint64(mask[:])}
}

// key returns the sort key of name, or false if the name does not match. The server's counter overflows after
// 2147483647, and the negative numbers that follow sort before all others.
func (m *prefixMatcher) key(name string) (sequenceKey, bool) {
	at := len(name) - sequenceDigits
	if at < len(m.prefix) || at < 1 || binary.BigEndian.Uint64([]byte(name[:8]))&m.mask != m.head {
		return sequenceKey{}, false
	}
	digits := name[at:]
	k := sequenceKey{binary.BigEndian.Uint64([]byte(digits[:8])), binary.BigEndian.Uint64([]byte(digits[2:]))}
	if !areDigits(k.head, k.tail) {
		return sequenceKey{}, false
	}
	if isDigit(name[at-1]) && !endsInMark(name[len(m.prefix):at]) { // the number has more than ten digits
		return sequenceKey{}, false
	}
	if len(m.prefix) > 8 && name[:len(m.prefix)] != m.prefix { // m.head covers only the first eight bytes
		return sequenceKey{}, false
	}
	// A hyphen is a minus sign if it directly follows the prefix or another hyphen.
	hyphenAfterPrefix := name[at-1] == '-' && at > len(m.prefix)
	if hyphenAfterPrefix && (at-1 == len(m.prefix) || name[at-2] == '-') {
		return sequenceKey{^k.head & lowBits, ^k.tail & lowBits}, true
	}
	return k, true
}

// endsInMark reports whether the final digits of text belong to a mark such as "c1#1". Otherwise they would make the
// sequence number that follows them too long.
func endsInMark(text string) bool {
	rest := strings.TrimRight(text, "0123456789")
	return rest != "" && !strings.HasSuffix(rest, "-")
}

const (
	everyByte = 0x0101010101010101
	lowBits   = 0x0f * everyByte
)

// areDigits reports whether all sixteen bytes of a and b are ASCII digits. A digit is at least 0x30, and stays below
// 0x40 when six is added.
func areDigits(a, b uint64) bool {
	const high = ^uint64(lowBits)
	return ((a^0x30*everyByte)|(b^0x30*everyByte)|((a+0x06*everyByte)^0x30*everyByte)|((b+0x06*everyByte)^0x30*everyByte))&high == 0
}

func isDigit(b byte) bool { return b-'0' < 10 }
