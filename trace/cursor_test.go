package trace

import (
	"reflect"
	"testing"
)

// The shell reads each command's events as they are recorded, and again for each undo.
func TestCursorFollowsGrowingTrace(t *testing.T) {
	tr := New(true)
	node := tr.AddNode("c1", Process)
	follower := tr.Cursor()
	var previous Change
	for n := range 2*groupSize + 2 {
		tr.Add(&Event{At: Time(n + 1), Kind: Say, Node: node, Cause: -1})
		follower.At(n) // the event has no changes yet
		if n%groupSize > 1 && follower.At(n - 2).Changes[0] != previous {
			t.Fatalf("event %d was decoded again", n-2)
		}
		tr.SetProc(node, Proc{Session: int64(n + 1)})
		if got, want := follower.At(n), tr.Cursor().At(n); !reflect.DeepEqual(got, want) {
			t.Fatalf("event %d: got %+v, want %+v", n, got, want)
		}
		if n%groupSize > 0 {
			previous = follower.At(n - 1).Changes[0]
		}
	}
}
