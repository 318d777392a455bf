package lockname

import (
	"fmt"
	"testing"
)

const (
	hexID   = "0123456789abcdef0123456789abcdef"
	curator = "_c_01234567-89ab-cdef-0123-456789abcdef-"
)

func TestParse(t *testing.T) {
	for _, want := range []Entry{
		{curator + "lock-", "0000000007", 7, Curator, Exclusive, MutexScheme},
		{curator + "lock-", "2147483647", 2147483647, Curator, Exclusive, MutexScheme},
		{curator + "lock-", "-2147483647", -2147483647, Curator, Exclusive, MutexScheme},
		{curator + "__READ__", "-000000005", -5, Curator, Shared, ReadWriteScheme},
		{curator + "__WRIT__", "0000000001", 1, Curator, Exclusive, ReadWriteScheme},
		{curator + "latch-", "0000000001", 1, Curator, Exclusive, LatchScheme},
		{"_c_" + hexID + "-lock-", "0000000001", 1, GoZooKeeper, Exclusive, MutexScheme},
		{hexID + "__lock__", "-2147483648", -2147483648, Kazoo, Exclusive, KazooScheme},
		{hexID + "__rlock__", "0000000001", 1, Kazoo, Shared, KazooScheme},
		{"x--72057594037927936-", "0000000001", 1, Other, Exclusive, "x-SESSION-"},
		{"lock", "-2147483648", -2147483648, Other, Exclusive, "lock"},
		{"read-", "0000000001", 1, Other, Shared, "read/write"},
		{"LOCK-SHARED-", "0000000001", 1, Other, Shared, "read/write"},
		{"LOCK-EXCLUSIVE-", "0000000001", 1, Other, Exclusive, "read/write"},
		{"LOCK-SEMI_SHARED-", "0000000001", 1, Other, UnknownMode, ""},
		{"r-lock-", "0000000001", 1, Other, UnknownMode, MutexScheme},
		{"order-123456789", "", 0, Other, UnknownMode, ""},
	} {
		if got := Parse(want.Prefix + want.Number); got != want {
			t.Errorf("got  %+v\nwant %+v", got, want)
		}
	}
}

func TestQueuesBehind(t *testing.T) {
	const goLock = "_c_" + hexID + "-lock-"
	for _, test := range []struct {
		prefix, sibling string
		want            bool
	}{
		{curator + "lock-", "0", true},
		{curator + "lock-", "1", false},
		{curator + "lock-", "config", false},
		{curator + "lock-", goLock + "0000000001", true},
		{curator + "lock-", hexID + "__lock__0000000001", false},
		{curator + "__WRIT__", "0", true},
		{curator + "__READ__", "0", false},
		{goLock, "4", true},
		{goLock, "6", false},
		{goLock, hexID + "__lock__0000000001", true},
		{hexID + "__lock__", "0", false},
		{hexID + "__lock__", goLock + "0000000001", false},
		{hexID + "__rlock__", hexID + "__lock__0000000001", true},
	} {
		if got := Parse(test.prefix + "0000000005").QueuesBehind(test.sibling); got != test.want {
			t.Errorf("%s behind %s: got %v", test.prefix, test.sibling, got)
		}
	}
}

func FuzzParse(f *testing.F) {
	f.Add("lock", int32(-5))
	f.Add("-", int32(-2147483648))
	f.Add(curator+"__READ__-123456789", int32(2147483647))
	f.Fuzz(func(t *testing.T, name string, seq int32) {
		if e := Parse(name); e.Prefix+e.Number != name {
			t.Errorf("Parse(%q) = %+v", name, e)
		}
		entry := fmt.Sprintf("%slock-%010d", name, seq)
		if e := Parse(entry); e.Seq != int64(seq) || e.Prefix != name+"lock-" {
			t.Errorf("Parse(%q) = %+v", entry, e)
		}
	})
}
