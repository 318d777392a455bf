package stuck_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"lockstep/internal/zookeeper/stuck"
	"lockstep/zk"
)

// A recipe makes c hold the lock at dir or, given the holder's znode, wait for it. It returns c's znode.
type recipe func(c *client, dir, holder string) string

func (c *client) mkdirAll(path string) {
	if path != "/" {
		c.mkdirAll(zk.Parent(path))
		c.call(zk.NewCreate(path, nil, zk.Persistent, zk.OpenACL, 0)) // it may exist
	}
}

func (c *client) guid() string { return fmt.Sprintf("%016x%015xa", uint64(c.id), c.xid) }

// queueOf returns a queue recipe. In the prefix, HEX and UUID stand for a client library's random ID.
func queueOf(prefix string) recipe {
	return func(c *client, dir, holder string) string {
		c.mkdirAll(dir)
		ids := strings.NewReplacer("HEX", c.guid(), "UUID-", curator(int(uint8(c.id))<<16+int(c.xid)))
		return c.enqueue(dir+"/"+ids.Replace(prefix), holder)
	}
}

func pollingQueue(c *client, dir, _ string) string { return queueOf("lock-")(c, dir, "") }

func singleZnode(c *client, path, holder string) string {
	if holder != "" {
		c.watch(holder)
		return ""
	}
	c.mkdirAll(zk.Parent(path))
	return c.create(path, zk.Ephemeral)
}

func kazooSemaphore(c *client, dir, holder string) string {
	c.mkdirAll(dir + "-__lock__")
	if holder != "" {
		return queueOf("HEX__lock__")(c, dir+"-__lock__", "")
	}
	return singleZnode(c, dir+"/"+c.guid(), "")
}

func curatorSemaphore(c *client, dir, holder string) string {
	if holder != "" {
		queueOf("UUID-lock-")(c, dir+"/locks", "")
	}
	return queueOf("UUID-lease-")(c, dir+"/leases", "")
}

// report returns the text of a report with single spaces between its words, and whether it has problems.
func report(t *testing.T, addr, path string, o stuck.Options) (string, bool) {
	t.Helper()
	r, err := stuck.Inspect(t.Context(), []string{addr}, path, o)
	if err != nil {
		t.Fatal(err)
	}
	text := r.Text(time.Now(), func(_ bool, text string) string { return text })
	return strings.Join(strings.Fields(text), " "), r.HasProblems()
}

func TestEveryCycleIsShown(t *testing.T) {
	const deadlock, election, uncertain = "Possible deadlock", "suggest leader elections", "may be waiting for each other"
	kazoo := queueOf("HEX__lock__")
	for _, test := range []struct {
		x, y   string
		recipe recipe
		root   string
		want   string
	}{
		{"/locks/master-data/x", "/locks/master-data/y", kazoo, "/", deadlock},
		{"/master/x", "/master/y", kazoo, "/", deadlock},
		{"/leader/x", "/leader/y", queueOf("lock-"), "/", deadlock},
		{"/leader-locks/x", "/leader-locks/y", kazoo, "/", deadlock},
		{"/election/x", "/locks/y", kazoo, "/", deadlock},
		{"/primary-keys/x", "/primary-keys/y", queueOf("n_"), "/", deadlock},
		{"/elections/x", "/elections/y", kazoo, "/", election},
		{"/leader/x", "/leader/y", queueOf("UUID-lock-"), "/", election},
		{"/x", "/y", queueOf("UUID-latch-"), "/", election},
		{"/masters/x", "/masters/y", queueOf("n_"), "/", election},
		{"/x", "/y", pollingQueue, "/", uncertain},
		{"/locks/x", "/locks/y", singleZnode, "/", deadlock},
		{"/x/leader", "/y/leader", singleZnode, "/", election},
		{"/hosts/x", "/hosts/y", singleZnode, "/", uncertain},
		{"/x", "/y", kazoo, "/x", deadlock},
		{"/x", "/y", kazooSemaphore, "/x", deadlock},
		{"/x", "/y", curatorSemaphore, "/x", deadlock},
		{"/locks/x", "/locks/y", singleZnode, "/locks/x", deadlock},
		{"/x", "/y", pollingQueue, "/x", uncertain},
		{"/hosts/x", "/hosts/y", singleZnode, "/hosts/x", uncertain},
		{"/x", "/y", kazooSemaphore, "/", deadlock},
		{"/x", "/y", curatorSemaphore, "/", deadlock},
	} {
		t.Run(test.x, func(t *testing.T) {
			t.Parallel()
			addr := startServer(t)
			a, b := connect(t, addr), connect(t, addr)
			x, y := test.recipe(a, test.x, ""), test.recipe(b, test.y, "")
			test.recipe(a, test.y, y)
			if text, bad := report(t, addr, test.root, stuck.Options{}); bad || strings.Contains(text, "each other") {
				t.Errorf("a cycle is reported before it closes: %s", text)
			}
			test.recipe(b, test.x, x)
			if text, bad := report(t, addr, test.root, stuck.Options{}); !strings.Contains(text, test.want) || bad != (test.want == deadlock) {
				t.Errorf("want %q; got problems = %v: %s", test.want, bad, text)
			}
		})
	}
}

func TestCycleThroughUnwatchedReaderOutsidePath(t *testing.T) {
	t.Parallel()
	addr := startServer(t)
	a, b, c := connect(t, addr), connect(t, addr), connect(t, addr)
	reader, writer := queueOf("UUID-__READ__"), queueOf("UUID-__WRIT__")
	reader(a, "/rw", "")
	writer(c, "/rw", reader(b, "/rw", "")) // c watches only b, but also waits for a
	writer(a, "/m", writer(c, "/m", ""))
	if text, bad := report(t, addr, "/m", stuck.Options{}); !bad || !strings.Contains(text, "/rw, /m") {
		t.Errorf("want a deadlock: %s", text)
	}
}

func TestIDsOutsidePathAreNotADeadlock(t *testing.T) {
	t.Parallel()
	addr, mutex := startServer(t), queueOf("lock-")
	a, b := connect(t, addr), connect(t, addr)
	mutex(a, "/m", mutex(b, "/m", ""))
	singleZnode(a, "/locks/order-1000000001", "")
	singleZnode(b, "/locks/order-1000000002", "")
	if text, bad := report(t, addr, "/m", stuck.Options{}); bad || strings.Contains(text, "each other") {
		t.Errorf("want no cycle: %s", text)
	}
	singleZnode(a, "/accounts/lock-1000000001", "")
	singleZnode(b, "/accounts/lock-1000000002", "")
	if text, bad := report(t, addr, "/m", stuck.Options{}); bad {
		t.Errorf("want no problem: %s", text)
	}
}

func TestSemaphoreIsDeadlockedOnlyIfAllHoldersAreBlocked(t *testing.T) {
	t.Parallel()
	addr, mutex := startServer(t), queueOf("lock-")
	a, b, c, d := connect(t, addr), connect(t, addr), connect(t, addr), connect(t, addr)
	kazooSemaphore(c, "/pool", "")
	kazooSemaphore(b, "/pool", kazooSemaphore(a, "/pool", ""))
	waiter := mutex(a, "/m", mutex(b, "/m", ""))
	mutex(c, "/n", mutex(d, "/n", "")) // d is running, so c will release its permit
	if text, bad := report(t, addr, "/", stuck.Options{}); bad || !strings.Contains(text, "releases its permit") {
		t.Errorf("want only a note: %s", text)
	}
	mutex(d, "/m", waiter)
	if text, bad := report(t, addr, "/", stuck.Options{}); !bad {
		t.Errorf("want a deadlock: %s", text)
	}
}

func TestUpgradeShowsModesAndSelfWait(t *testing.T) {
	for reader, writer := range map[string]string{"HEX__rlock__": "HEX__lock__", "UUID-__READ__": "UUID-__WRIT__", "read-": "write-"} {
		addr := startServer(t)
		a := connect(t, addr)
		queueOf(writer)(a, "/rw", queueOf(reader)(a, "/rw", ""))
		text, _ := report(t, addr, "/rw", stuck.Options{})
		for _, want := range []string{"holder read 0000000000", " write 0000000001", "waiting for itself"} {
			if !strings.Contains(text, want) {
				t.Errorf("%s: missing %q: %s", reader, want, text)
			}
		}
	}
}

func TestWatchedPersistentZnodeIsNamed(t *testing.T) {
	t.Parallel()
	addr := startServer(t)
	a, b := connect(t, addr), connect(t, addr)
	a.mkdirAll("/etl/view/barrier")
	a.watch("/etl/view/barrier")
	b.watch("/etl/view/barrier")
	b.watch("/etl/view/absent")
	for _, test := range []struct {
		path       string
		persistent bool
		want       string
	}{
		{"/", false, "2 sessions are watching the persistent znode /etl/view/barrier."},
		{"/etl", true, "2 sessions are watching the persistent znode /etl/view/barrier."},
		{"/etl/view", true, "/etl/view/barrier: possible lock"},
	} {
		text, bad := report(t, addr, test.path, stuck.Options{Persistent: test.persistent})
		if bad || !strings.Contains(text, test.want) || strings.Contains(text, "absent") || strings.Contains(text, "delete") {
			t.Errorf("%+v: got problems = %v: %s", test, bad, text)
		}
	}
}

func TestHeadlineAgreesWithRows(t *testing.T) {
	addr := startServer(t)
	for range 3 {
		queueOf("json.info_")(connect(t, addr), "/masters", "")
	}
	text, _ := report(t, addr, "/masters", stuck.Options{})
	if !strings.Contains(text, "held by") || !strings.Contains(text, ", 2 unknown") || strings.Contains(text, "cannot be determined") ||
		strings.Contains(text, "each other") {
		t.Error(text)
	}
}

func TestOnlySequentialNamesAreShortened(t *testing.T) {
	addr := startServer(t)
	for _, name := range []string{"host1,16020,1423799990688", "order-1234567890"} {
		path := singleZnode(connect(t, addr), "/rs/"+name, "")
		connect(t, addr).watch(path)
		if text, _ := report(t, addr, path, stuck.Options{}); !strings.Contains(text, "holder "+name) || !strings.Contains(text, "→ "+name) {
			t.Error(text)
		}
	}
}

func TestLeakedWatchesAreCounted(t *testing.T) {
	t.Parallel()
	addr, mutex := startServer(t), queueOf("lock-")
	a, b := connect(t, addr), connect(t, addr)
	for range 50 {
		entry := mutex(a, "/m", "")
		a.call(&zk.DeleteRequest{Path: entry, Version: -1})
		b.watch(entry) // too late
	}
	mutex(a, "/m", mutex(b, "/m", ""))
	if text, _ := report(t, addr, "/m", stuck.Options{}); !strings.Contains(text, "50 watches remain on deleted znodes") {
		t.Error(text)
	}
}

func TestLeaderThatQueuesAgainIsUncertain(t *testing.T) {
	for _, test := range []struct{ dir, prefix, want string }{
		{"/election", "n_", "holders cannot be determined"},
		{"/election", "UUID-latch-", "holders cannot be determined"},
		{"/leader", "HEX__lock__", "holders cannot be determined"},
		{"/m", "UUID-lock-", "held or abandoned by"}, // two threads may share a Curator client
	} {
		addr, join := startServer(t), queueOf(test.prefix)
		a, b := connect(t, addr), connect(t, addr)
		join(b, test.dir, join(a, test.dir, join(a, test.dir, "")))
		if text, bad := report(t, addr, test.dir, stuck.Options{}); bad || !strings.Contains(text, test.dir+": "+test.want) {
			t.Errorf("%+v: got problems = %v: %s", test, bad, text)
		}
	}
}

func TestSessionThatWaitsForItsOwnZnode(t *testing.T) {
	const dir, self = "/app/jobs/report", "waiting for itself"
	join := queueOf("t")
	for _, test := range []struct {
		name        string
		setup       func(a, b *client)
		want, wrong string
	}{
		{"alone", func(a, b *client) {
			join(a, dir, join(a, dir, ""))
		}, "waiter 0000000001 → 0000000000", "possible lock"},
		{"with a waiter behind it", func(a, b *client) {
			join(b, dir, join(a, dir, join(a, dir, "")))
		}, "0000000001 is watching its own znode, 0000000000", "unknown"},
		{"behind another holder", func(a, b *client) {
			join(a, dir, join(a, dir, join(b, dir, "")))
		}, "0000000002 is watching its own znode, 0000000001", "No held locks"},
		{"after two retries", func(a, b *client) {
			join(a, dir, "")
			join(a, dir, join(a, dir, ""))
		}, "0000000002 is watching its own znode, 0000000001", "No held locks"},
		{"in a single znode", func(a, b *client) {
			a.watch(singleZnode(a, dir+"/lock", ""))
		}, self, "No held locks"},
		{"a leader that guards its znode", func(a, b *client) {
			a.watch(singleZnode(a, dir+"/leader", ""))
		}, "held by", self},
	} {
		t.Run(test.name, func(t *testing.T) {
			t.Parallel()
			addr := startServer(t)
			test.setup(connect(t, addr), connect(t, addr))
			for _, root := range []string{"/app", dir} {
				text, bad := report(t, addr, root, stuck.Options{})
				if bad || !strings.Contains(text, test.want) || strings.Contains(text, test.wrong) {
					t.Errorf("%s: want %q and not %q; got problems = %v: %s", root, test.want, test.wrong, bad, text)
				}
			}
		})
	}
}
