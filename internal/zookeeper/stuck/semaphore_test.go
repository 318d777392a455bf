package stuck_test

import (
	"strings"
	"testing"

	"lockstep/internal/zookeeper/stuck"
	"lockstep/zk"
)

// queueAtKazooGate makes two clients wait for a lease of the kazoo semaphore in dir.
func queueAtKazooGate(dir string, first, second *client) {
	gate := first.create(dir+"-__lock__", zk.Persistent)
	second.enqueue(gate+"/"+guid(9)+"__lock__", first.enqueue(gate+"/"+guid(8)+"__lock__", ""))
}

// The first client at a semaphore's gate is a waiter, whichever path the user gives.
func TestSemaphoreFromEveryPath(t *testing.T) {
	addr := startServer(t)
	a, b, c := connect(t, addr), connect(t, addr), connect(t, addr)
	a.mkdirs("", "app", "app/slots", "sem", "sem/locks", "sem/leases")
	if _, err := a.call(zk.NewCreate("/app/slots/"+guid(1), []byte("host-a"), zk.Persistent, zk.OpenACL, 0)); err != nil {
		t.Fatal(err)
	}
	queueAtKazooGate("/app/slots", b, c)
	a.enqueue("/sem/leases/"+curator(1)+"lease-", "")
	b.enqueue("/sem/locks/"+curator(2)+"lock-", "")
	b.enqueue("/sem/leases/"+curator(3)+"lease-", "")

	for _, path := range []string{"/app", "/app/slots", "/app/slots-__lock__"} {
		r, text := inspect(t, addr, path, stuck.Options{})
		if got := summarize(r, "", a, b, c); got != "/app/slots: nobody first, b waits, c waits for b" {
			t.Errorf("%s: got %s", path, got)
		}
		if !strings.Contains(text, `"host-a"`) || !strings.Contains(text, "--persistent") || strings.Contains(text, "sudo ss") {
			t.Errorf("%s: the report must name the holder and the flag, and no waiter's process:\n%s", path, text)
		}
		blind, _ := inspect(t, noCommandsProxy(t, addr), path, stuck.Options{})
		if got := summarize(blind, "", a, b, c); got != "/app/slots: nobody first, b waits, c waits" {
			t.Errorf("%s without four-letter commands: got %s", path, got)
		}
	}
	for _, path := range []string{"/sem", "/sem/locks"} {
		r, _ := inspect(t, addr, path, stuck.Options{})
		if got := summarize(r, "", a, b, c); got != "/sem: a first, b waits" {
			t.Errorf("%s: got %s", path, got)
		}
	}
}

// A failed release has left an entry at the gate, and its session has queued again.
func TestAbandonedGateBlocksEveryone(t *testing.T) {
	addr := startServer(t)
	a, b := connect(t, addr), connect(t, addr)
	if _, err := a.call(zk.NewCreate("/pool", []byte("2"), zk.Persistent, zk.OpenACL, 0)); err != nil {
		t.Fatal(err)
	}
	gate := a.create("/pool-__lock__", zk.Persistent)
	abandoned := a.enqueue(gate+"/"+guid(1)+"__lock__", "")
	b.enqueue(gate+"/"+guid(3)+"__lock__", a.enqueue(gate+"/"+guid(2)+"__lock__", abandoned))

	for _, server := range []string{addr, noCommandsProxy(t, addr)} {
		r, text := inspect(t, server, "/pool", stuck.Options{})
		for _, want := range []string{"is queued behind its own znode", "internal lock  0000000000", "It blocks every other waiter", "waiting for itself"} {
			if !strings.Contains(text, want) {
				t.Errorf("want %q in\n%s", want, text)
			}
		}
		if len(r.Locks) != 1 || r.Locks[0].Keeps != abandoned || strings.Count(text, "\n  waiter ") != 2 {
			t.Errorf("want two waiters that %s blocks, got\n%s", abandoned, text)
		}
	}
}
