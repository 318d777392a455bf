package recipe

import (
	"slices"
	"strings"
	"testing"

	"go.starlark.net/starlark"
	"pgregory.net/rapid"
)

// The single-pass scan gives the same results as sorting, without sorting.
func TestScanMatchesSort(t *testing.T) {
	for _, c := range []struct{ children, mine, sorted, before string }{
		{"lock-0000000002 lock-0000000000 lock-0000000001", "lock-0000000002", "lock-0000000000 lock-0000000001 lock-0000000002", "lock-0000000001"},
		{"lock-0000000002 lock-0000000003", "lock-0000000002", "lock-0000000002 lock-0000000003", ""},
		{"lock-0000000001 lock-0000000003", "lock-0000000002", "lock-0000000001 lock-0000000003", "gone"},
		{"", "lock-0000000002", "", "gone"},
		// The first eight digits are compared first, then the last eight.
		{"lock-1000000000 lock-0999999999 lock-1000000001", "lock-1000000000", "lock-0999999999 lock-1000000000 lock-1000000001", "lock-0999999999"},
		{"lock-c1#1-0000000001 lock-c2#3-0000000000", "lock-c1#1-0000000001", "lock-c2#3-0000000000 lock-c1#1-0000000001", "lock-c2#3-0000000000"},
		// A mark may end in a digit.
		{"lock-c1#10000000001 lock-c2#30000000000", "lock-c1#10000000001", "lock-c2#30000000000 lock-c1#10000000001", "lock-c2#30000000000"},
		// Names without the prefix or a sequence number are ignored.
		{"a zzz lock lock-1 lock-000000000x lock-00000000001 lock-0000000002", "lock-0000000002", "lock-0000000002", ""},
		{"read-0000000001 lock-0000000000 lock-0000000002", "lock-0000000002", "lock-0000000000 lock-0000000002", "lock-0000000000"},
		// After 2147483647 the numbers are negative, and sort before all others.
		{"lock-2147483647 lock--2147483647 lock--2147483648", "lock--2147483647", "lock--2147483648 lock--2147483647 lock-2147483647", "lock--2147483648"},
	} {
		list := &childList{list: strings.Fields(c.children)}
		scanned := &childNames{childList: list, bySequence: true, prefixMatcher: newPrefixMatcher("lock-"), size: -1}
		sorted := &childNames{childList: list, bySequence: true, prefixMatcher: newPrefixMatcher("lock-"), size: -1}
		if got := strings.Join(sorted.names(), " "); got != c.sorted || sorted.Len() != len(sorted.names()) {
			t.Errorf("%s: %d: %s, want %s", c.children, sorted.Len(), got, c.sorted)
		}
		before := "gone"
		if at := scanned.indexOf(c.mine); at > 0 {
			before = string(scanned.Index(at - 1).(starlark.String))
		} else if at == 0 {
			before = ""
		}
		if before != c.before || scanned.indexOf(c.mine) != slices.Index(sorted.names(), c.mine) || scanned.sorted != nil {
			t.Errorf("%s: predecessor of %s = %q, want %q", c.children, c.mine, before, c.before)
		}
		if scanned.Len() > 0 && scanned.Index(0) != starlark.String(sorted.names()[0]) {
			t.Errorf("%s: Index(0) = %v, want the first sorted name", c.children, scanned.Index(0))
		}
	}
}

// Keys are ordered by sequence number, regardless of the text between the prefix and the number.
func TestSequenceKeyOrder(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		prefix := rapid.SampledFrom([]string{"lock-", "lock-c1#1-", "lock-c2#17-"})
		number := rapid.StringMatching(`0{6}[0-9]{4}|[0-9]{10}`)
		a, b := number.Draw(t, "a"), number.Draw(t, "b")
		s := newPrefixMatcher("lock-")
		x, _ := s.key(prefix.Draw(t, "of a") + a)
		y, _ := s.key(prefix.Draw(t, "of b") + b)
		if got := x.greater(y); got != (a > b) {
			t.Errorf("%s greater than %s = %v", a, b, got)
		}
	})
}
