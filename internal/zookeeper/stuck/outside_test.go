package stuck_test

import (
	"fmt"
	"strings"
	"testing"

	"lockstep/internal/repotest/testserver"
	"lockstep/internal/zookeeper/stuck"
	"lockstep/internal/zookeeper/wire"
	"lockstep/realzk/ensemble"
	"lockstep/zk"
)

// testCyclesOutsidePath checks that a path shows the same deadlocks as the whole tree, with and without four-letter commands.
func testCyclesOutsidePath(t *testing.T, addr string) {
	servers := []string{addr, noCommandsProxy(t, addr)}
	for name, join := range map[string]recipe{
		"kazoo":             queueOf("HEX__lock__"),
		"curator":           queueOf("UUID-lock-"),
		"kazoo-semaphore":   kazooSemaphore,
		"curator-semaphore": curatorSemaphore,
	} {
		a, b := connect(t, addr), connect(t, addr)
		x, y := "/x/"+name, "/y/"+name
		holdsX, holdsY := join(a, x, ""), join(b, y, "")
		join(b, x, holdsX)
		for _, server := range servers {
			if r, text := inspect(t, server, x, stuck.Options{}); r.HasProblems() || r.Incomplete != nil {
				t.Errorf("%s: want a healthy queue, got\n%s", name, text)
			}
		}
		join(a, y, holdsY)
		for _, server := range servers {
			r, text := inspect(t, server, x, stuck.Options{})
			if len(r.Locks) != 1 || !r.HasProblems() || !strings.Contains(text, "Possible deadlock") {
				t.Errorf("%s: want one lock with a deadlock, got\n%s", name, text)
			}
		}
	}
}

// testSecondPermit checks that the second holder of a semaphore is no waiter, and so closes no cycle.
func testSecondPermit(t *testing.T, addr string) {
	a, b, mutex := connect(t, addr), connect(t, addr), queueOf("HEX__lock__")
	pollingQueue(a, "/permits/pool", "")
	pollingQueue(b, "/permits/pool", "")
	mutex(a, "/permits/m", mutex(b, "/permits/m", ""))
	for _, server := range []string{addr, noCommandsProxy(t, addr)} {
		r, text := inspect(t, server, "/permits", stuck.Options{})
		if summarize(r, "/permits", a, b) != "/m: b first, a waits for b; /pool: a first, b unknown" {
			t.Error(text)
		}
	}
}

func TestCyclesOutsidePath(t *testing.T) { testCyclesOutsidePath(t, startServer(t)) }

func TestSecondPermit(t *testing.T) { testSecondPermit(t, startServer(t)) }

func TestCyclesOnRealServer(t *testing.T) {
	t.Parallel()
	addr := testserver.ZooKeeper(t, ensemble.Config{}).Addrs()[0]
	testCyclesOutsidePath(t, addr)
	testSecondPermit(t, addr)
}

// Only a search that is needed and stops at its limit makes the report incomplete.
func TestLimitOfSearchOutsidePath(t *testing.T) {
	defer stuck.SetMaxReads(20)()
	addr, mutex := startServer(t), queueOf("HEX__lock__")
	stock := noCommandsProxy(t, addr)
	a, b := connect(t, addr), connect(t, addr)
	for i := range 30 {
		mutex(a, fmt.Sprint("/big/", i), "")
	}
	holder := mutex(a, "/m", "")
	if r, text := inspect(t, stock, "/m", stuck.Options{}); r.Incomplete != nil {
		t.Errorf("without a waiter:\n%s", text)
	}
	mutex(b, "/m", holder)
	if r, text := inspect(t, addr, "/m", stuck.Options{}); r.Incomplete != nil {
		t.Errorf("with the list of ephemeral znodes:\n%s", text)
	}
	if r, text := inspect(t, stock, "/m", stuck.Options{}); len(r.Incomplete) != 1 || !strings.Contains(text, "outside /m") {
		t.Errorf("without the list:\n%s", text)
	}
}

func TestProtectedZnodeOutsidePath(t *testing.T) {
	addr, mutex := startServer(t), queueOf("HEX__lock__")
	a, b := connect(t, addr), connect(t, addr)
	mutex(b, "/m", mutex(a, "/m", ""))
	a.call(&wire.AuthRequest{Scheme: "digest", Auth: []byte("u:p")})
	a.call(zk.NewCreate("/secret", nil, zk.Persistent, []zk.ACL{{Perms: zk.PermAll, Scheme: "auth"}}, 0))
	if r, text := inspect(t, noCommandsProxy(t, addr), "/m", stuck.Options{}); r.Incomplete != nil || !strings.Contains(text, "/secret") {
		t.Errorf("want a complete report that names the protected znode, got\n%s", text)
	}
}
