package fourletter

import (
	"maps"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"
)

// Sample output from a ZooKeeper 3.8.0 leader and follower.
const (
	mntr = "zk_version\t3.8.0\nzk_server_state\tleader\nzk_znode_count\t10\n"
	cons = " /127.0.0.1:43930[0](queued=0,recved=1,sent=0)\n" +
		" /127.0.0.1:43858[1](queued=0,recved=9,sent=12,sid=0x300017fd2140000,lop=GETC,est=1796101220632,to=10000)\n" +
		" /127.0.0.1:43898[1](queued=0,recved=3,sent=3,sid=0x300017fd2140003,lop=GETC,to=6000)\n\n"
	wchs       = "1 connections watching 1 paths\nTotal watches:1\n"
	leaderDump = "SessionTracker dump:\nSession Sets (5)/(4):\n0 expire at Tue Dec 01 05:00:25 UTC 2026:\n" +
		"2 expire at Tue Dec 01 05:00:29 UTC 2026:\n\t0x200017fd1340000\n\t0x100017fd1370000\n" +
		"ephemeral nodes dump:\nSessions with Ephemerals (1):\n0x100017fd1370000:\n\t/lock/lock-0000000001\n" +
		"Connections dump:\nConnections Sets (2)/(3):\n1 expire at Tue Dec 01 05:00:33 UTC 2026:\n" +
		"\tip: /127.0.0.1:43858 sessionId: 0x300017fd2140000\n"
	followerDump = "SessionTracker dump:\nGlobal Sessions(2):\n0x100017fd1370000\t6000ms\n0x200017fd1340000\t6000ms\n" +
		"ephemeral nodes dump:\nSessions with Ephemerals (0):\nConnections dump:\n"
)

func TestParseStatusAndSessions(t *testing.T) {
	if got := Monitor(mntr)["zk_server_state"]; got != "leader" {
		t.Errorf("mntr: %q", got)
	}
	if got := Mode("Zookeeper version: 3.8.0\nZxid: 0x0\nMode: standalone\nNode count: 5\n"); got != "standalone" {
		t.Errorf("srvr: %q", got)
	}
	if got := Mode("This ZooKeeper instance is not currently serving requests"); got != "" {
		t.Errorf("srvr of a server that is not serving: %q", got)
	}
	if n, err := Watches(wchs); n != 1 || err != nil {
		t.Errorf("wchs: %d, %v", n, err)
	}
	if _, err := Watches("wchs is not executed because it is not in the whitelist."); err == nil {
		t.Error("Watches accepted a whitelist refusal")
	}
	const one, two, three, four = 0x100017fd1370000, 0x200017fd1340000, 0x300017fd2140000, 0x300017fd2140003
	for _, c := range []struct {
		name      string
		got, want []int64
	}{
		{"dump of a leader", Sessions(leaderDump), []int64{two, one}},
		{"dump of a follower", Sessions(followerDump), []int64{one, two}},
		{"owners", WithEphemerals(leaderDump), []int64{one}},
		{"no owners", WithEphemerals(followerDump), nil},
		{"empty output", Sessions(""), nil},
		{"the largest id", Sessions("0xffffffffffffffff"), []int64{-1}},
	} {
		if !slices.Equal(c.got, c.want) {
			t.Errorf("%s: got %x, want %x", c.name, c.got, c.want)
		}
	}
}

func TestParseSessionDetails(t *testing.T) {
	expiry := time.Date(2026, 12, 1, 5, 0, 29, 0, time.UTC)
	const local = "1 expire at Tue Dec 01 05:00:29 CET 2026:\n\t0x1\n"
	for _, c := range []struct {
		name      string
		got, want any
	}{
		{"cons", Connections(cons), []Connection{{0x300017fd2140000, "127.0.0.1:43858"}, {0x300017fd2140003, "127.0.0.1:43898"}}},
		{"cons of IPv6", Connections(" /[0:0:0:0:0:0:0:1]:5[1](queued=0,sid=0x1,to=1)\n"), []Connection{{1, "[0:0:0:0:0:0:0:1]:5"}}},
		{"wchp", Watched("/a b\n\t0x1\n\t0x2\n/c\n\t0x1\n\n"), map[string][]int64{"/a b": {1, 2}, "/c": {1}}},
		{"ephemerals", slices.Sorted(maps.Keys(Owners(leaderDump))), []string{"/lock/lock-0000000001"}},
		{"expiries", Expiries(leaderDump), map[int64]time.Time{0x200017fd1340000: expiry, 0x100017fd1370000: expiry}},
		{"expiries on a follower", Expiries(followerDump), map[int64]time.Time{}},
		{"expiries in an unknown time zone", Expiries(strings.ReplaceAll(local, "CET", "XYZ")), map[int64]time.Time{}},
	} {
		if !reflect.DeepEqual(c.got, c.want) {
			t.Errorf("%s: got %v, want %v", c.name, c.got, c.want)
		}
	}
}

// The parsers handle arbitrary input without panicking.
func FuzzParse(f *testing.F) {
	for _, s := range []string{mntr, cons, wchs, leaderDump, followerDump, "Total watches:-1"} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, output string) {
		Monitor(output)
		Connections(output)
		Watched(output)
		Expiries(output)
		Owners(output)
		if n, err := Watches(output); err == nil && n < 0 {
			t.Errorf("%d watches", n)
		}
		for _, ids := range [][]int64{Sessions(output), WithEphemerals(output)} {
			slices.Sort(ids)
			if len(slices.Compact(ids)) != len(ids) {
				t.Error("duplicate session ID")
			}
		}
	})
}
