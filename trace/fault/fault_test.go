package fault

import (
	"testing"
	"time"
)

func TestRead(t *testing.T) {
	for _, f := range []Fault{
		{Kind: Crash, Node: "c1"},
		{Kind: Cut, Node: "c1", Peer: "zk"},
		{Kind: DropReply, Node: "/my lock/by me"},
		{Kind: DropReply, Node: "/lock for jobs"},
		{Kind: DropReply, Node: "c1", Peer: "zk2", Operation: "create"},
		{Kind: Disconnect, Node: "c1", Operation: "statement"},
		{Kind: Delay, Node: "c1", Peer: "zk2", By: 50 * time.Millisecond},
		{Kind: JumpClock, Node: "c1", By: -time.Hour},
	} {
		if got, err := Read(f.String()); got != f || err != nil {
			t.Errorf("%v is read as %+v, %v", f, got, err)
		}
	}
	for line, want := range map[string]string{
		"drop reply c1 for creat": `drop reply c1 for creat: unknown operation "creat"; available operations: create, delete, exists, get, set, get_children, sync, multi`,
		"delay c1":                "delay c1: missing or invalid duration (example: delay c1 by 50ms)",
		"delay c1 by x":           "delay c1 by x: missing or invalid duration (example: delay c1 by 50ms)",
		"cut":                     `"cut": expected a fault and a target, such as "cut c1"; available faults: crash, restart, pause, resume, cut, heal, delay, drop reply, expire, close, jump clock, drop request, disconnect`,
	} {
		if _, err := Read(line); err == nil || err.Error() != want {
			t.Errorf("%s: %v, want %s", line, err, want)
		}
	}
}
