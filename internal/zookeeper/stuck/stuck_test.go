package stuck_test

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"slices"
	"strings"
	"testing"
	"time"

	"lockstep/fakezk/zkcore"
	"lockstep/internal/repotest/testserver"
	"lockstep/internal/text/termtext"
	"lockstep/internal/zookeeper/fourletter"
	"lockstep/internal/zookeeper/stuck"
	"lockstep/internal/zookeeper/wire"
	"lockstep/internal/zookeeper/zkserver"
	"lockstep/realzk"
	"lockstep/realzk/ensemble"
	"lockstep/zk"
)

// client sends raw frames, so that tests can create lock states that no library would.
type client struct {
	t   *testing.T
	nc  net.Conn
	xid int32
	id  int64
}

func connect(t *testing.T, addr string) *client {
	t.Helper()
	nc, err := net.Dial("tcp", addr)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { nc.Close() })
	nc.SetDeadline(time.Now().Add(time.Minute))
	c := &client{t: t, nc: nc}
	c.write(wire.AppendConnectRequest(nil, &wire.ConnectRequest{Timeout: 40_000}))
	hello, err := wire.DecodeConnectReply(c.read())
	if err != nil {
		t.Fatal(err)
	}
	c.id = hello.Session
	return c
}

// disconnect closes the connection without closing the session, and waits until the server has noticed.
func (c *client) disconnect() {
	c.t.Helper()
	c.nc.Close()
	ctx, cancel := context.WithTimeout(c.t.Context(), 5*time.Minute)
	defer cancel()
	for connected := true; connected; time.Sleep(time.Millisecond) {
		answer, err := fourletter.Query(ctx, c.nc.RemoteAddr().String(), "cons")
		if err := cmp.Or(ctx.Err(), err); err != nil {
			c.t.Fatalf("waiting for the server to drop the connection of session %#x: %v", c.id, err)
		}
		connected = slices.ContainsFunc(fourletter.Connections(answer), func(at fourletter.Connection) bool { return at.Session == c.id })
	}
}

func (c *client) write(body []byte) { c.nc.Write(wire.AppendFrame(nil, body)) } // the next read reports any failure

func (c *client) read() []byte {
	c.t.Helper()
	body, err := wire.ReadFrame(c.nc, wire.MaxFrame)
	if err != nil {
		c.t.Fatal(err)
	}
	return body
}

func (c *client) call(req zk.Request) (zk.Reply, error) {
	c.t.Helper()
	c.xid++
	c.write(wire.AppendRequest(nil, c.xid, req))
	hdr, reply, err := wire.DecodeReply(c.read(), req.Op())
	if err == nil && hdr.Err != zk.OK {
		err = hdr.Err
	}
	return reply, err
}

func (c *client) create(path string, mode zk.Mode) string {
	c.t.Helper()
	reply, err := c.call(zk.NewCreate(path, nil, mode, zk.OpenACL, 0))
	if err != nil {
		c.t.Fatal(path, err)
	}
	return reply.(*zk.CreateReply).Path
}

// enqueue creates an ephemeral sequential znode and returns its path. It also watches predecessor, unless that is
// empty.
func (c *client) enqueue(prefix, predecessor string) string {
	c.t.Helper()
	path := c.create(prefix, zk.EphemeralSequential)
	if predecessor != "" {
		c.watch(predecessor)
	}
	return path
}

func (c *client) watch(path string) {
	c.t.Helper()
	if _, err := c.call(&wire.ExistsRequest{Path: path, Watch: true}); err != nil && !errors.Is(err, zk.ErrNoNode) {
		c.t.Fatal(err)
	}
}

func (c *client) mkdirs(dir string, names ...string) {
	c.t.Helper()
	for _, name := range names {
		c.create(dir+"/"+name, zk.Persistent)
	}
}

func guid(n int) string { return fmt.Sprintf("%031xa", n) }

// curator returns the prefix that Curator adds to a name.
func curator(n int) string { return fmt.Sprintf("_c_%08x-0000-4000-8000-00000000000a-", n) }

// lockStates lists healthy, broken and misleading lock states with their expected summaries. Each is created in its own
// directory.
var lockStates = map[string]struct {
	setup func(dir string, a, b, c *client)
	want  string
}{
	"a queue": {func(dir string, a, b, c *client) {
		c.enqueue(dir+"/lock-", b.enqueue(dir+"/lock-", a.enqueue(dir+"/lock-", "")))
	}, ": a first, b waits for a, c waits for b"},
	"disconnected holder": {func(dir string, a, b, c *client) {
		b.enqueue(dir+"/lock-", a.enqueue(dir+"/lock-", ""))
		a.disconnect()
	}, ": a first, b waits for a, a is orphan"},
	"waiter without a watch": {func(dir string, a, b, c *client) {
		b.enqueue(dir+"/lock-", "")
		c.enqueue(dir+"/lock-", b.enqueue(dir+"/lock-", ""))
	}, ": b first, b waits, c waits for b, b is unwatched"},
	"waiter watches a missing znode": {func(dir string, a, b, c *client) {
		a.enqueue(dir+"/lock-", "")
		b.enqueue(dir+"/lock-", dir+"/lock-0000000077")
	}, ": a first, b waits, b is absent 77"},
	"declared persistent queue": {func(dir string, a, b, c *client) {
		b.enqueue(dir+"/lock-", a.create(dir+"/lock-", zk.PersistentSequential))
	}, ": nobody first, b waits for nobody, nobody is unowned"},
	"deadlock on two locks": {func(dir string, a, b, c *client) {
		a.create(dir+"/l", zk.Persistent)
		a.create(dir+"/r", zk.Persistent)
		left, right := a.enqueue(dir+"/l/lock-", ""), b.enqueue(dir+"/r/lock-", "")
		a.enqueue(dir+"/r/lock-", right)
		b.enqueue(dir+"/l/lock-", left)
	}, "/l: a first, b waits for a, a is ring of 2; /r: b first, a waits for b, b is ring of 2"},
	"duplicate entry from a retry": {func(dir string, a, b, c *client) {
		a.enqueue(dir+"/"+guid(1)+"__lock__", a.enqueue(dir+"/"+guid(1)+"__lock__", ""))
	}, ": a first, a waits for a, a is ring of 1"},
	"readers, and a writer": {func(dir string, a, b, c *client) {
		a.enqueue(dir+"/_c_1-__READ__", "")
		c.enqueue(dir+"/_c_3-__WRIT__", b.enqueue(dir+"/_c_2-__READ__", ""))
	}, ": a first, b first, c waits for b"},
	"one znode that others watch": {func(dir string, a, b, c *client) {
		b.watch(a.create(dir+"/owner", zk.Ephemeral))
	}, "/owner: a first, b waits for a"},
	"declared persistent znode": {func(dir string, a, b, c *client) {
		a.create(dir+"/else", zk.Persistent)
		b.watch(a.create(dir+"/owner", zk.Persistent))
	}, "/owner: nobody first, b waits for nobody, nobody is unowned"},
	"a lock that may not be listed": {func(dir string, a, b, c *client) {
		lock := dir + "/closed"
		a.call(zk.NewCreate(lock, nil, zk.Persistent, []zk.ACL{{Perms: zk.PermCreate, Scheme: "world", ID: "anyone"}}, 0))
		b.enqueue(lock+"/lock-", a.enqueue(lock+"/lock-", ""))
	}, "/closed: a first, b waits for a"},
	"a watched config": {func(dir string, a, b, c *client) {
		b.watch(a.create(dir+"/settings", zk.Persistent))
	}, ""},
	"a work queue": {func(dir string, a, b, c *client) {
		a.create(dir+"/entry-100-", zk.PersistentSequential)
		b.watch(a.create(dir+"/log-", zk.PersistentSequential))
	}, ""},
	"undeclared persistent entry": {func(dir string, a, b, c *client) {
		b.enqueue(dir+"/lock-", a.create(dir+"/lock-", zk.PersistentSequential))
	}, ": b waits for data"},
	"Patroni": {func(dir string, a, b, c *client) {
		a.mkdirs(dir, "config", "members")
		b.watch(dir + "/config")
		a.create(dir+"/leader", zk.Ephemeral)
		b.create(dir+"/members/b", zk.Ephemeral)
	}, "/leader: a first"},
	"a dead leader": {func(dir string, a, b, c *client) {
		b.watch(a.create(dir+"/leader", zk.Ephemeral))
		a.disconnect()
	}, "/leader: a first, b waits for a, a is orphan"},
	"a dead registration": {func(dir string, a, b, c *client) {
		b.watch(a.create(dir+"/host1", zk.Ephemeral))
		a.disconnect()
	}, "/host1: a first, b waits for a, a is orphan"},
	"a registry": {func(dir string, a, b, c *client) {
		a.watch(b.enqueue(dir+"/member-", a.enqueue(dir+"/member-", "")))
	}, ""},
	"registrations that their owner guards": {func(dir string, a, b, c *client) {
		a.mkdirs(dir, "services")
		a.watch(a.enqueue(dir+"/services/member-", ""))
		a.watch(a.enqueue(dir+"/services/member-", ""))
	}, ""},
	"order numbers": {func(dir string, a, b, c *client) {
		c.watch(a.create(dir+"/1234567890", zk.Ephemeral))
		c.watch(b.create(dir+"/1234567891", zk.Ephemeral))
	}, "/1234567890: a first, c waits for a; /1234567891: b first, c waits for b"},
	"thread prefix is not a read lock": {func(dir string, a, b, c *client) {
		b.enqueue(dir+"/thread-lock-", a.enqueue(dir+"/thread-lock-", ""))
	}, ": a first, b waits for a"},
	"threads share a session": {func(dir string, a, b, c *client) {
		a.enqueue(dir+"/"+guid(2)+"__lock__", a.enqueue(dir+"/"+guid(1)+"__lock__", ""))
	}, ": a first, a waits for a"},
	"a child watch": {func(dir string, a, b, c *client) {
		a.enqueue(dir+"/lock-", "")
		b.enqueue(dir+"/lock-", "")
		b.call(&wire.GetChildrenRequest{Path: dir, Watch: true})
	}, ": a first, b unknown"},
	"a semaphore whose waiter watches both holders": {func(dir string, a, b, c *client) {
		c.watch(a.enqueue(dir+"/lock-", ""))
		c.enqueue(dir+"/lock-", b.enqueue(dir+"/lock-", ""))
	}, ": a first, b unknown, c waits for b"},
	"two replicated tables": {func(dir string, a, b, c *client) {
		a.mkdirs(dir, "l", "r")
		b.enqueue(dir+"/l/leader_election-", a.enqueue(dir+"/l/leader_election-", ""))
		a.enqueue(dir+"/r/leader_election-", b.enqueue(dir+"/r/leader_election-", ""))
	}, "/l: a first, b waits for a; /r: b first, a waits for b"},
	"kazoo semaphore": {func(dir string, a, b, c *client) {
		a.create(dir+"-__lock__", zk.Persistent)
		a.create(dir+"/"+guid(1), zk.Ephemeral)
		b.create(dir+"/"+guid(2), zk.Ephemeral)
		c.enqueue(dir+"-__lock__/"+guid(3)+"__lock__", "")
	}, ": a first, b first, c waits"},
	"kazoo semaphore with a persistent lease": {func(dir string, a, b, c *client) {
		a.create(dir+"/"+guid(1), zk.Persistent)
		queueAtKazooGate(dir, b, c)
	}, ": nobody first, b waits, c waits for b"},
	"declared persistent lease": {func(dir string, a, b, c *client) {
		a.create(dir+"/"+guid(1), zk.Persistent)
		queueAtKazooGate(dir, b, c)
	}, ": nobody first, b waits, c waits for b, nobody is unowned"},
	"kazoo semaphore with other children": {func(dir string, a, b, c *client) {
		a.call(&zk.SetDataRequest{Path: dir, Data: []byte("2"), Version: -1})
		a.create(dir+"/config", zk.Persistent)
		a.create(dir+"/worker-", zk.EphemeralSequential)
		queueAtKazooGate(dir, b, c)
	}, ": nobody first, a first, b waits, c waits for b"},
	"a lock that is only named like a gate": {func(dir string, a, b, c *client) {
		a.mkdirs(dir, "jobs", "jobs/first")
		queueAtKazooGate(dir+"/jobs", b, c)
	}, "/jobs-__lock__: b first, c waits for b"},
	"Curator semaphore": {func(dir string, a, b, c *client) {
		a.mkdirs(dir, "locks", "leases")
		a.enqueue(dir+"/leases/_c_1-lease-", "")
		c.enqueue(dir+"/locks/_c_4-lock-", b.enqueue(dir+"/locks/_c_2-lock-", ""))
		b.enqueue(dir+"/leases/_c_3-lease-", "")
	}, ": a first, b waits, c waits for b"},
	"blocked by a nested lock": {func(dir string, a, b, c *client) {
		a.mkdirs(dir, "0")
		b.enqueue(dir+"/"+curator(2)+"lock-", a.enqueue(dir+"/"+curator(1)+"lock-", dir+"/0"))
	}, ": a waits for data, b waits for a, a is blocked"},
	"custom lock watches a persistent sibling": {func(dir string, a, b, c *client) {
		a.mkdirs(dir, "config")
		a.enqueue(dir+"/lock-", dir+"/config")
	}, ": a unknown, a is blocked"},
	"kazoo watches a sibling that it ignores": {func(dir string, a, b, c *client) {
		a.mkdirs(dir, "0")
		a.enqueue(dir+"/"+guid(1)+"__lock__", dir+"/0")
	}, ": a unknown"},
	"holder watches its own entry": {func(dir string, a, b, c *client) {
		a.watch(a.enqueue(dir+"/"+curator(1)+"lock-", ""))
	}, ": a first"},
	"first entry watches a later one": {func(dir string, a, b, c *client) {
		a.watch(b.enqueue(dir+"/lock-", a.enqueue(dir+"/lock-", "")))
	}, ": a unknown, b waits for a"},
	"another thread waits further back": {func(dir string, a, b, c *client) {
		a.enqueue(dir+"/lock-", b.enqueue(dir+"/lock-", a.enqueue(dir+"/lock-", "")))
	}, ": a first, b waits for a, a waits for b"},
	"wrapped counter": {func(dir string, a, b, c *client) {
		a.create(dir+"/"+guid(3)+"__lock__2147483647", zk.Ephemeral)
		c.watch(b.create(dir+"/"+guid(2)+"__lock__-2147483648", zk.Ephemeral))
		c.create(dir+"/"+guid(1)+"__lock__-2147483647", zk.Ephemeral)
	}, ": a unknown, b unknown, c waits for b, a is overflow"},
	"exhausted counter": {func(dir string, a, b, c *client) {
		a.create(dir+"/_c_"+guid(2)+"-lock-2147483647", zk.Ephemeral)
		b.create(dir+"/_c_"+guid(1)+"-lock-2147483647", zk.Ephemeral)
	}, ": a unknown, b unknown, a is overflow"},
	"two libraries": {func(dir string, a, b, c *client) {
		a.enqueue(dir+"/_c_"+guid(1)+"-lock-", "")
		b.enqueue(dir+"/"+guid(2)+"__lock__", "")
	}, ": a first, b unknown, b is overlap"},
	"lone waiter": {func(dir string, a, b, c *client) {
		gone := a.enqueue(dir+"/x-71-", "")
		b.enqueue(dir+"/x-72-", "")
		a.call(&zk.DeleteRequest{Path: gone, Version: -1})
		b.watch(gone)
	}, ": b unknown, b is absent "},
	"Hive": {func(dir string, a, b, c *client) {
		a.enqueue(dir+"/LOCK-SHARED-", "")
		b.enqueue(dir+"/LOCK-SHARED-", "")
	}, ": a first, b first"},
	"unknown modes": {func(dir string, a, b, c *client) {
		a.enqueue(dir+"/lock-IX-", "")
		b.enqueue(dir+"/lock-IX-", "")
		c.enqueue(dir+"/LOCK-SEMI_SHARED-", "")
	}, ": a first, b unknown, c unknown"},
	"read lock with the number of the write lock": {func(dir string, a, b, c *client) {
		write := a.enqueue(dir+"/"+curator(2)+"__WRIT__", "")
		b.enqueue(dir+"/"+curator(3)+"__WRIT__", write)
		a.create(dir+"/"+curator(1)+"__READ__"+zk.SequenceNumber(write), zk.Ephemeral)
	}, ": a first, a first, b waits for a"},
	"kazoo reader watches a later writer": {func(dir string, a, b, c *client) {
		a.watch(b.enqueue(dir+"/"+guid(2)+"__lock__", a.enqueue(dir+"/"+guid(1)+"__rlock__", "")))
	}, ": a unknown, b waits for a, a is ring of 2"},
	"unwatched members in a subdirectory": {func(dir string, a, b, c *client) {
		a.create(dir+"/services", zk.Persistent)
		a.enqueue(dir+"/services/member-", "")
		b.enqueue(dir+"/services/member-", "")
	}, ""},
}

func testLockStates(t *testing.T, addr string) {
	for name, m := range lockStates {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			dir := "/" + strings.ReplaceAll(name, " ", "-")
			a, b, c := connect(t, addr), connect(t, addr), connect(t, addr)
			a.create(dir, zk.Persistent)
			m.setup(dir, a, b, c)
			declared := strings.HasPrefix(name, "declared")
			r, err := stuck.Inspect(t.Context(), []string{addr}, dir, stuck.Options{Persistent: declared})
			if err != nil {
				t.Fatal(err)
			}
			if got := summarize(r, dir, a, b, c); got != m.want {
				t.Errorf("got  %q\nwant %q", got, m.want)
			}
			encoded, _ := json.Marshal(r)
			abandoned := name == "disconnected holder" || name == "a dead leader" || declared
			if strings.Contains(string(encoded), "zkCli.sh") != abandoned {
				t.Errorf("deletion suggested: %v, want %v", !abandoned, abandoned)
			}
			if t.Failed() {
				t.Log(r.Text(time.Now(), func(_ bool, text string) string { return text }))
			}
		})
	}
}

// summarize returns a one-line summary of a report.
func summarize(r *stuck.Report, dir string, clients ...*client) string {
	var locks []string
	slices.SortFunc(r.Locks, func(a, b stuck.Lock) int { return strings.Compare(a.Path, b.Path) })
	for _, l := range r.Locks {
		owner := map[string]string{}
		var parts []string
		for _, p := range l.Line {
			name := "nobody"
			for i, c := range clients {
				if p.Session == fmt.Sprintf("0x%x", uint64(c.id)) {
					name = string(rune('a' + i))
				}
			}
			owner[p.Znode] = name
			switch {
			case p.First:
				parts = append(parts, name+" first")
			case p.Undetermined:
				parts = append(parts, name+" unknown")
			case p.WaitsFor != "":
				parts = append(parts, name+" waits for "+cmp.Or(owner[p.WaitsFor], "data"))
			default:
				parts = append(parts, name+" waits")
			}
		}
		for _, w := range l.Wrong {
			text := fmt.Sprintf("%s is %s", owner[w.Znode], w.What)
			if w.What == stuck.WaitCycle {
				text += fmt.Sprintf(" of %d", len(w.With))
			} else if w.What == stuck.Absent {
				text += " " + strings.TrimLeft(w.With[0][len(w.With[0])-10:], "0")
			}
			parts = append(parts, text)
		}
		locks = append(locks, strings.TrimPrefix(l.Path, dir)+": "+strings.Join(parts, ", "))
	}
	return strings.Join(locks, "; ")
}

func startServer(t *testing.T) string {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	s := zkserver.New(zkcore.Options{ServerID: 1, Tick: 2000}, func(text string) { t.Log("server log:", text) })
	t.Cleanup(func() { s.Close() })
	s.Serve(l)
	return l.Addr().String()
}

func TestInspectLockStates(t *testing.T) { testLockStates(t, startServer(t)) }

// A real server must produce the same reports as the simulated one.
func TestInspectLockStatesOnRealServer(t *testing.T) {
	t.Parallel()
	addr := testserver.ZooKeeper(t, ensemble.Config{}).Addrs()[0]
	testLockStates(t, addr)
	testSelfWaitHeadlines(t, addr)
}

// Most servers allow only srvr. The inspector then walks the tree, infers predecessors from the queue order, and does
// not report missing information as a problem.
func TestInspectWithoutFourLetterCommands(t *testing.T) {
	addr := noCommandsProxy(t, startServer(t))
	a, b, dir := connect(t, addr), connect(t, addr), "/a"
	a.create(dir, zk.Persistent)
	a.create(dir+"/b", zk.Persistent)
	a.enqueue(dir+"/b/"+curator(1)+"lock-", "")
	b.enqueue(dir+"/b/"+curator(2)+"lock-", "")
	a.nc.Close()
	r, err := stuck.Inspect(t.Context(), []string{addr}, "/", stuck.Options{})
	if err != nil {
		t.Fatal(err)
	}
	if got, want := summarize(r, dir, a, b), "/b: a first, b waits for a"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
	text := r.Text(time.Now(), func(_ bool, text string) string { return text })
	if strings.Contains(text, "delete") {
		t.Errorf("deletion is suggested without evidence:\n%s", text)
	}
	for _, want := range []string{"Watches are unknown", "cons, wchp, dump", addr} {
		if !strings.Contains(text, want) {
			t.Errorf("missing %q:\n%s", want, text)
		}
	}
}

// Znode names and data are untrusted, so the report must escape them for the terminal and quote paths for the shell.
func TestTextEscapesNames(t *testing.T) {
	addr := startServer(t)
	a := connect(t, addr)
	for _, path := range []string{"/it's a lock", "/\u202e"} {
		a.create(path, zk.Persistent)
		holder := connect(t, addr)
		if _, err := holder.call(zk.NewCreate(path+"/lock-", []byte("\x1b[31m"), zk.EphemeralSequential, zk.OpenACL, 0)); err != nil {
			t.Fatal(err)
		}
		holder.disconnect()
	}
	r, err := stuck.Inspect(t.Context(), []string{addr}, "/", stuck.Options{})
	if err != nil {
		t.Fatal(err)
	}
	text := r.Text(time.Now(), func(_ bool, text string) string { return text })
	if what, at := termtext.FindUnprintable(text); what != "" {
		t.Errorf("%s in %q", what, text[at:])
	}
	for _, want := range []string{`delete '/it'\''s a lock/lock-0000000000'`, `delete $'/\u202e/lock-0000000000'`} {
		if !strings.Contains(text, want) {
			t.Errorf("%s is not in\n%s", want, text)
		}
	}
}

// noCommandsProxy starts a proxy that rejects all four-letter commands.
func noCommandsProxy(t *testing.T, addr string) string {
	return startProxy(t, addr, func(first []byte, in io.Reader, client, server net.Conn) {
		if first[0] != 0 {
			fmt.Fprintf(client, "%s is not executed because it is not in the whitelist.\n", first)
			return
		}
		io.Copy(server, in)
	})
}

// startProxy starts a proxy that copies the server's output to each client, and calls forward for the other direction.
func startProxy(t *testing.T, addr string, forward func(first []byte, in io.Reader, client, server net.Conn)) string {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { l.Close() })
	go func() {
		for {
			from, err := l.Accept()
			if err != nil {
				return
			}
			go func() {
				defer from.Close()
				first := make([]byte, 4)
				if _, err := io.ReadFull(from, first); err != nil {
					return
				}
				to, err := net.Dial("tcp", addr)
				if err != nil {
					return
				}
				defer to.Close()
				go func() {
					forward(first, io.MultiReader(bytes.NewReader(first), from), from, to)
					to.Close()
				}()
				io.Copy(from, to)
			}()
		}
	}()
	return l.Addr().String()
}

func TestInspectMissingPathOrServer(t *testing.T) {
	if _, err := stuck.Inspect(t.Context(), []string{startServer(t)}, "/nowhere", stuck.Options{}); !errors.Is(err, zk.ErrNoNode) {
		t.Errorf("missing path: %v", err)
	}
	if _, err := stuck.Inspect(t.Context(), []string{"127.0.0.1:1"}, "/", stuck.Options{}); !errors.As(err, new(*realzk.UnusableError)) {
		t.Errorf("no server: %v", err)
	}
}
