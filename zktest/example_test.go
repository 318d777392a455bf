package zktest_test

import (
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/go-zookeeper/zk"

	"lockstep/zktest"
)

// t is the test that is running the current example; see TestExamples.
var t *testing.T

var openACL = zk.WorldACL(zk.PermAll)

// connect returns a go-zookeeper connection to srv.
func connect(srv *zktest.Server) *zk.Conn {
	conn, _, err := zk.Connect([]string{srv.Addr()}, 10*time.Second, zk.WithDialer(srv.Dial), zk.WithLogInfo(false), zk.WithLogger(discardLogger{}))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(conn.Close)
	// go-zookeeper has a data race if a watch is set before its connection goroutine has finished starting.
	synctest.Wait()
	return conn
}

type discardLogger struct{}

func (discardLogger) Printf(string, ...any) {}

func ExampleServer_Expire() {
	srv := zktest.Start(t)
	holder, next := zk.NewLock(connect(srv), "/lock", openACL), zk.NewLock(connect(srv), "/lock", openACL)
	if err := holder.Lock(); err != nil {
		t.Fatal(err)
	}
	srv.Expire(srv.First("/lock"))
	if err := next.Lock(); err != nil { // would block forever if the lock outlived its holder's session
		t.Fatal(err)
	}
}

func ExampleServer_First() {
	srv := zktest.Start(t)
	conn := connect(srv)
	if err := zk.NewLock(conn, "/lock", openACL).Lock(); err != nil {
		t.Fatal(err)
	}
	if srv.First("/lock") != conn.SessionID() {
		t.Error("another session holds the lock")
	}
}

func ExampleServer_Break() {
	srv := zktest.Start(t)
	conn := connect(srv)
	conn.Create("/mine", nil, zk.FlagEphemeral, openACL)
	session := conn.SessionID()
	srv.Break(session)
	time.Sleep(5 * time.Second) // wait for the client to reconnect
	if exists, _, err := conn.Exists("/mine"); !exists || err != nil || conn.SessionID() != session {
		t.Error("the session did not survive the disconnect")
	}
}

func ExampleServer_Cut() {
	srv := zktest.Start(t)
	holder := connect(srv)
	holder.Create("/leader", nil, zk.FlagEphemeral, openACL)
	_, _, deleted, err := connect(srv).ExistsW("/leader")
	if err != nil {
		t.Fatal(err)
	}
	srv.Cut(holder.SessionID())
	cut := time.Now()
	<-deleted // fires when the session expires
	if after := time.Since(cut); after < 6*time.Second || after > 12*time.Second {
		t.Errorf("the leader znode was deleted after %v", after)
	}
}

func ExampleServer_Heal() {
	srv := zktest.Start(t)
	conn := connect(srv)
	conn.Create("/mine", nil, zk.FlagEphemeral, openACL)
	session := conn.SessionID()
	srv.Cut(session)
	time.Sleep(3 * time.Second)
	srv.Heal(session)
	if exists, _, err := conn.Exists("/mine"); !exists || err != nil {
		t.Error("the session did not survive a short partition:", err)
	}
}

func ExampleServer_DropReply() {
	srv := zktest.Start(t)
	conn := connect(srv)
	conn.Exists("/") // wait for the session to be established
	srv.DropReply(conn.SessionID())
	_, err := conn.Create("/order", []byte("one"), 0, openACL)
	if !errors.Is(err, zk.ErrConnectionClosed) || srv.Tree()["/order"] != "one" {
		t.Error("want the znode to exist despite a connection error, got", err)
	}
}

func ExampleServer_Latency() {
	srv := zktest.Start(t)
	conn := connect(srv)
	conn.Exists("/")
	srv.Latency(100 * time.Millisecond)
	start := time.Now()
	conn.Exists("/")
	if took := time.Since(start); took != 200*time.Millisecond { // one round trip
		t.Errorf("the request took %v", took)
	}
}

func ExampleServer_Restart() {
	srv := zktest.Start(t)
	conn := connect(srv)
	conn.Create("/mine", nil, zk.FlagEphemeral, openACL)
	srv.Stop()
	time.Sleep(time.Minute) // longer than any session's timeout
	srv.Restart()
	time.Sleep(5 * time.Second)
	if exists, _, err := conn.Exists("/mine"); !exists || err != nil {
		t.Error("the session did not survive the restart:", err)
	}
}

func ExampleServer_Tree() {
	srv := zktest.Start(t)
	lock := zk.NewLock(connect(srv), "/lock", openACL)
	lock.Lock()
	lock.Unlock()
	if tree := srv.Tree(); len(tree) != 1 { // only the parent znode remains
		t.Errorf("leftover znodes: %v", tree)
	}
}

func ExampleServer_Watches() {
	srv := zktest.Start(t)
	conn := connect(srv)
	if _, _, _, err := conn.ChildrenW("/"); err != nil {
		t.Fatal(err)
	}
	if watchers := srv.Watches()["/"]; len(watchers) != 1 || watchers[0] != conn.SessionID() {
		t.Errorf("the root is watched by %v", watchers)
	}
}

// TestExamples runs each example in a synctest bubble, where sleeping takes no real time.
func TestExamples(test *testing.T) {
	for _, example := range []func(){
		ExampleServer_Expire, ExampleServer_First, ExampleServer_Break, ExampleServer_Cut, ExampleServer_Heal,
		ExampleServer_DropReply, ExampleServer_Latency, ExampleServer_Restart, ExampleServer_Tree, ExampleServer_Watches,
	} {
		synctest.Test(test, func(bubble *testing.T) {
			t = bubble
			example()
		})
	}
}
