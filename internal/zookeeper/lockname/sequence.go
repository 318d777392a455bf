package lockname

import "strings"

// sequenceDigits is the length of the number that a server appends to the name of a sequential znode.
const sequenceDigits = 10

// SequenceNumber returns the ten digits at the end of a znode's name or path, or "" if there are none. Unlike
// [SplitSequence], it does not recognize the sign that follows an overflow.
func SequenceNumber(name string) string {
	if len(name) < sequenceDigits {
		return ""
	}
	n := name[len(name)-sequenceDigits:]
	if strings.Trim(n, "0123456789") != "" {
		return ""
	}
	return n
}

// IsSequential reports whether a znode's name or path ends in a [SequenceNumber].
func IsSequential(name string) bool { return SequenceNumber(name) != "" }
