package program

import (
	"strings"
	"testing"

	"lockstep/trace"
)

func TestTaskNamesMayVary(t *testing.T) {
	for _, c := range []struct {
		deleted, next string
		want          bool
	}{
		{"/checks/qx /checks/rv /checks/mb", "/checks/zk", true},
		{"/checks/qx /checks/r7 /checks/mb", "/checks/z9", true},
		{"/checks/qx /checks/rv /checks/mb", "/lock", false},
		{"/checks/qx /checks/rv", "/checks/zk", false},
		{"/a/qx /b/rv /c/mb", "/a/zk", false},
		{"/test /test /test", "/lock", false},
		{"/test1 /test2 /test3", "/test4", true},
		{"/test1 /test2 /test3", "/lock", false},
	} {
		var tasks taskRequests
		counts := requestCounts{}
		for path := range strings.FieldsSeq(c.deleted) {
			if kind, recurs := counts.add(kindOf(trace.Msg{Op: trace.Delete, Path: path})); recurs {
				tasks.add(kind)
			}
		}
		if got := tasks.deletes(c.next); got != c.want {
			t.Errorf("after %s, deletes(%s) = %v, want %v", c.deleted, c.next, got, c.want)
		}
	}
}
