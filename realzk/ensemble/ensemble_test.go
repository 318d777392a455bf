package ensemble_test

import (
	"bufio"
	"context"
	"errors"
	"flag"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
	"time"

	"lockstep/internal/repotest/testserver"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/zookeeper/fourletter"
	"lockstep/internal/zookeeper/wire"
	"lockstep/realzk/ensemble"
	"lockstep/zk"
)

// sessionTimeout is a timeout that servers grant unchanged with any tick from 200 ms to 2 s.
const sessionTimeout = 4 * time.Second

// conn is a minimal client that reads and writes raw frames.
type conn struct {
	t       *testing.T
	net     net.Conn
	xid     int32
	session wire.ConnectReply
}

func dial(t *testing.T, addr string) *conn {
	t.Helper()
	return dialWithTimeout(t, addr, sessionTimeout)
}

// dialWithTimeout opens a session and checks that the server grants the requested timeout.
func dialWithTimeout(t *testing.T, addr string, timeout time.Duration) *conn {
	t.Helper()
	c := sendConnect(t, addr, &wire.ConnectRequest{Timeout: int32(timeout.Milliseconds())})
	c.awaitSession()
	if c.session.Timeout != int32(timeout.Milliseconds()) {
		t.Fatalf("connecting to %s returned %+v, want a session with timeout %v", addr, c.session, timeout)
	}
	return c
}

// sendConnect opens a connection and sends a connect request, without waiting for the reply.
func sendConnect(t *testing.T, addr string, req *wire.ConnectRequest) *conn {
	t.Helper()
	nc, err := net.Dial("tcp", addr)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { nc.Close() })
	c := &conn{t: t, net: nc}
	c.write(wire.AppendConnectRequest(nil, req))
	return c
}

// awaitSession reads the reply to the connect request, which must grant a session.
func (c *conn) awaitSession() {
	c.t.Helper()
	reply, err := wire.DecodeConnectReply(c.read())
	if err != nil {
		c.t.Fatal(err)
	}
	if reply.Session == 0 {
		c.t.Fatalf("%v granted no session", c.net.RemoteAddr())
	}
	c.session = *reply
}

func (c *conn) write(body []byte) {
	c.t.Helper()
	if _, err := c.net.Write(wire.AppendFrame(nil, body)); err != nil {
		c.t.Fatal(err)
	}
}

func (c *conn) read() []byte {
	c.t.Helper()
	c.net.SetReadDeadline(time.Now().Add(tier.WaitTimeout))
	body, err := wire.ReadFrame(c.net, wire.MaxFrame)
	if err != nil {
		c.t.Fatal(err)
	}
	return body
}

// call sends a request and returns its reply, which must not be an error.
func (c *conn) call(req zk.Request) zk.Reply {
	c.t.Helper()
	c.xid++
	c.write(wire.AppendRequest(nil, c.xid, req))
	hdr, reply, err := wire.DecodeReply(c.read(), req.Op())
	if err != nil {
		c.t.Fatal(err)
	}
	if hdr.Xid != c.xid || hdr.Err != zk.OK {
		c.t.Fatalf("%v was answered by %+v, want xid %d and no error", req.Op(), hdr, c.xid)
	}
	return reply
}

func TestStartStandalone(t *testing.T) {
	t.Parallel()
	e := testserver.ZooKeeper(t, ensemble.Config{})
	if n := len(e.Addrs()); n != 1 {
		t.Fatalf("%d addresses, want 1", n)
	}
	c := dial(t, e.Addrs()[0])
	got := c.call(zk.NewCreate("/lock-", []byte("x"), zk.EphemeralSequential, nil, 0))
	if want := (&zk.CreateReply{Path: "/lock-0000000000"}); !reflect.DeepEqual(got, want) {
		t.Errorf("the create returned %+v, want %+v", got, want)
	}
	if got := c.call(zk.NewCreate("/ttl", nil, zk.PersistentTTL, nil, 1000)).(*zk.CreateReply); got.Path != "/ttl" || !got.HasStat {
		t.Errorf("the TTL create returned %+v, want the path /ttl and a Stat", got)
	}
	c.call(&wire.CloseRequest{})

	checkStop(t, e)
}

func TestStartQuorum(t *testing.T) {
	t.Parallel()
	e := testserver.ZooKeeper(t, ensemble.Config{Servers: 3, TickTime: 500 * time.Millisecond})
	roles := map[string]int{}
	for _, addr := range e.Addrs() {
		answer, err := fourletter.Query(t.Context(), addr, "srvr")
		if err != nil {
			t.Fatal(err)
		}
		_, mode, _ := strings.Cut(answer, "\nMode: ")
		mode, _, _ = strings.Cut(mode, "\n")
		roles[mode]++
	}
	if want := map[string]int{"leader": 1, "follower": 2}; !reflect.DeepEqual(roles, want) {
		t.Errorf("the servers are %v, want %v", roles, want)
	}
	writer, reader := dial(t, e.Addrs()[0]), dial(t, e.Addrs()[2])
	writer.call(zk.NewCreate("/a", []byte("hello"), zk.Persistent, nil, 0))
	reader.call(&wire.SyncRequest{Path: "/"})
	if got := reader.call(&wire.GetDataRequest{Path: "/a"}).(*wire.DataReply); string(got.Data) != "hello" {
		t.Errorf("another server has %q, want %q", got.Data, "hello")
	}

	checkStop(t, e)
}

// checkStop stops the ensemble and checks that its directory and its listeners no longer exist.
func checkStop(t *testing.T, e *ensemble.Ensemble) {
	t.Helper()
	if err := e.Stop(); err != nil {
		t.Fatal(err)
	}
	if _, err := os.Stat(e.Dir()); !errors.Is(err, os.ErrNotExist) {
		t.Errorf("after Stop %s still exists (%v)", e.Dir(), err)
	}
	for _, addr := range e.Addrs() {
		if c, err := net.Dial("tcp", addr); err == nil {
			c.Close()
			t.Errorf("after Stop %s still accepts connections", addr)
		}
	}
	if err := e.Stop(); err != nil {
		t.Errorf("a second Stop returned %v", err)
	}
}

func TestStopKeepsConfiguredDir(t *testing.T) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "a folder")
	e := testserver.ZooKeeper(t, ensemble.Config{Dir: dir})
	c := dial(t, e.Addrs()[0])
	c.call(zk.NewCreate("/kept", []byte("hello"), zk.Persistent, nil, 0))
	if err := e.Stop(); err != nil {
		t.Fatal(err)
	}

	e = testserver.ZooKeeper(t, ensemble.Config{Dir: dir})
	c = dial(t, e.Addrs()[0])
	if got := c.call(&wire.GetDataRequest{Path: "/kept"}).(*wire.DataReply); string(got.Data) != "hello" {
		t.Errorf("after a restart the data is %q, want %q", got.Data, "hello")
	}
}

// TMPDIR may be a relative path.
func TestRelativeTempDir(t *testing.T) {
	testserver.NeedZooKeeper(t)
	t.Chdir(t.TempDir())
	t.Setenv("TMPDIR", "tmp")
	if err := os.Mkdir("tmp", 0o700); err != nil {
		t.Fatal(err)
	}
	e, err := ensemble.Start(t.Context(), ensemble.Config{})
	if err != nil {
		t.Error(err)
	} else if err := e.Stop(); err != nil {
		t.Error(err)
	}
	if left, err := os.ReadDir("tmp"); err != nil || len(left) != 0 {
		t.Errorf("leftover files: %v (%v)", left, err)
	}
}

// Two ensembles in one directory would corrupt each other's data.
func TestStartRejectsDirInUse(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	e := testserver.ZooKeeper(t, ensemble.Config{Dir: dir})
	if second, err := ensemble.Start(t.Context(), ensemble.Config{Dir: dir}); err == nil {
		second.Stop()
		t.Error("a second ensemble started in the same directory")
	} else if !strings.Contains(err.Error(), dir+" is in use by another ensemble") {
		t.Error(err)
	}
	dial(t, e.Addrs()[0]).call(&wire.SyncRequest{Path: "/"})
	if err := e.Stop(); err != nil {
		t.Fatal(err)
	}
	testserver.ZooKeeper(t, ensemble.Config{Dir: dir})
}

func TestFailedStartReportsLogAndCleansUp(t *testing.T) {
	testserver.NeedZooKeeper(t)
	temp := t.TempDir()
	t.Setenv("TMPDIR", temp)
	ctx, cancel := context.WithCancelCause(t.Context())
	cancel(errors.New("changed my mind"))
	_, err := ensemble.Start(ctx, ensemble.Config{})
	if err == nil || !strings.Contains(err.Error(), "changed my mind") || !strings.Contains(err.Error(), "last lines of its log") {
		t.Errorf("error %v, want the cause and the log", err)
	}
	left, err := os.ReadDir(temp)
	if err != nil || len(left) != 0 {
		t.Errorf("leftover files: %v (%v)", left, err)
	}
}

// childEnvVar makes the test binary start an ensemble, print its directory and address, and wait to be killed.
const childEnvVar = "LOCKSTEP_ENSEMBLE_TEST_CHILD"

func TestMain(m *testing.M) {
	if os.Getenv(childEnvVar) == "" {
		flag.Set("test.parallel", "4") // the tests mostly wait for elections and timeouts
		os.Exit(m.Run())
	}
	e, err := ensemble.Start(context.Background(), ensemble.Config{})
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	fmt.Println(e.Dir())
	fmt.Println(e.Addrs()[0])
	select {}
}

func TestCleanupAfterParentKilled(t *testing.T) {
	t.Parallel()
	testserver.NeedZooKeeper(t)
	child := exec.Command(os.Args[0])
	child.Env = append(os.Environ(), childEnvVar+"=1")
	child.Stderr = os.Stderr
	out, err := child.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := child.Start(); err != nil {
		t.Fatal(err)
	}
	defer child.Process.Kill()
	lines := bufio.NewScanner(out)
	var output []string
	for len(output) < 2 && lines.Scan() {
		output = append(output, lines.Text())
	}
	if len(output) < 2 {
		t.Fatalf("the child printed %q and exited", output)
	}
	dir, addr := output[0], output[1]
	dial(t, addr).call(&wire.SyncRequest{Path: "/"})

	child.Process.Kill()
	child.Wait()
	cleanedUp := func() bool {
		c, err := net.Dial("tcp", addr)
		if err == nil {
			c.Close()
		}
		_, statErr := os.Stat(dir)
		return err != nil && errors.Is(statErr, os.ErrNotExist)
	}
	tier.Eventually(t, "the guard to stop the server and remove its directory", cleanedUp)
}
