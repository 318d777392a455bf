package zktest_test

import (
	"fmt"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/go-zookeeper/zk"

	"lockstep/zktest"
)

// A holder is partitioned, its session times out, and the next client acquires the lock. The 200 repetitions take about
// forty minutes of fake time and a second of real time.
func TestManyExpiries(test *testing.T) {
	start := time.Now()
	var waited time.Duration
	for range 200 {
		synctest.Test(test, func(bubble *testing.T) {
			t = bubble
			srv := zktest.Start(t)
			holder, next := zk.NewLock(connect(srv), "/lock", openACL), zk.NewLock(connect(srv), "/lock", openACL)
			if err := holder.Lock(); err != nil {
				t.Fatal(err)
			}
			srv.Cut(srv.First("/lock"))
			cut := time.Now()
			if err := next.Lock(); err != nil {
				t.Fatal(err)
			}
			waited += time.Since(cut)
		})
	}
	test.Logf("%v of waiting in %v", waited, time.Since(start))
}

// A client connected over TCP is notified when its session expires.
func TestExpireOverTCP(t *testing.T) {
	t.Parallel()
	srv := zktest.Start(t)
	conn, events, err := zk.Connect([]string{srv.Addr()}, 10*time.Second, zk.WithLogger(discardLogger{}))
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	if err := zk.NewLock(conn, "/lock", openACL).Lock(); err != nil {
		t.Fatal(err)
	}
	srv.Expire(srv.First("/lock"))
	deadline := time.After(time.Minute)
	for expired := false; !expired; {
		select {
		case e := <-events:
			expired = e.State == zk.StateExpired
		case <-deadline:
			t.Fatal("the client was not notified of the expiry")
		}
	}
	if srv.First("/lock") != 0 {
		t.Error("the lock has outlived the session")
	}
}

// Misuse fails the test with an explanation. It stops the test only on the goroutine that started the server.
func TestMisuseFailsTest(t *testing.T) {
	const noSession = "invalid session ID 0: the client has not connected yet, or First found no holder"
	for name, c := range map[string]struct {
		misuse func(*zktest.Server)
		want   string
	}{
		"Expire":          {func(s *zktest.Server) { s.Expire(s.First("/lock")) }, noSession},
		"Break":           {func(s *zktest.Server) { s.Break(s.First("/lock")) }, noSession},
		"Cut":             {func(s *zktest.Server) { s.Cut(s.First("/no-such-path")) }, noSession},
		"Heal":            {func(s *zktest.Server) { s.Heal(0) }, noSession},
		"DropReply":       {func(s *zktest.Server) { s.DropReply(0) }, noSession},
		"unknown session": {func(s *zktest.Server) { s.Expire(1) }, "unknown client 0x1: there are no open sessions"},
		"Restart":         {func(s *zktest.Server) { s.Restart() }, "the server is already running"},
		"Latency":         {func(s *zktest.Server) { s.Latency(-time.Second) }, "the delay must not be negative"},
	} {
		t.Run(name, func(t *testing.T) {
			recorder := &failureRecorder{TB: t}
			srv := zktest.Start(recorder)
			c.misuse(srv)
			var other sync.WaitGroup
			other.Go(func() { c.misuse(srv) })
			other.Wait()
			t.Run("subtest", func(*testing.T) { c.misuse(srv) })
			want := []string{"Fatalf zktest: " + c.want, "Errorf zktest: " + c.want, "Errorf zktest: " + c.want}
			if !slices.Equal(recorder.calls, want) {
				t.Errorf("got %q, want %q", recorder.calls, want)
			}
		})
	}
}

// failureRecorder is a testing.TB that records failures instead of failing the test.
type failureRecorder struct {
	testing.TB
	calls []string
}

func (r *failureRecorder) Fatalf(format string, args ...any) {
	r.calls = append(r.calls, "Fatalf "+fmt.Sprintf(format, args...))
}

func (r *failureRecorder) Errorf(format string, args ...any) {
	r.calls = append(r.calls, "Errorf "+fmt.Sprintf(format, args...))
}

// Only ZooKeeper 3.9 requires READ permission for exists.
func TestStartVersion(test *testing.T) {
	for version, want := range map[string]error{"3.8.0": nil, "3.9": zk.ErrNoAuth} {
		synctest.Test(test, func(bubble *testing.T) {
			t = bubble
			conn := connect(zktest.StartVersion(t, version))
			if _, err := conn.Create("/secret", nil, 0, zk.WorldACL(zk.PermWrite)); err != nil {
				t.Fatal(err)
			}
			if _, _, err := conn.Exists("/secret"); err != want {
				t.Errorf("%s: got %v, want %v", version, err, want)
			}
		})
	}
}

// ZooKeeper rejects TTL znodes by default, so a test that needs them must ask for them.
func TestTTLZnodesAreOffByDefault(test *testing.T) {
	for name, c := range map[string]struct {
		start    func() *zktest.Server
		accepted bool
	}{
		"Start":        {func() *zktest.Server { return zktest.Start(t) }, false},
		"StartVersion": {func() *zktest.Server { return zktest.StartVersion(t, "3.9") }, false},
		"no options":   {func() *zktest.Server { return zktest.StartWith(t, zktest.Options{}) }, false},
		"TTL":          {func() *zktest.Server { return zktest.StartWith(t, zktest.Options{TTL: true}) }, true},
		"TTL on 3.9":   {func() *zktest.Server { return zktest.StartWith(t, zktest.Options{Version: "3.9", TTL: true}) }, true},
	} {
		synctest.Test(test, func(bubble *testing.T) {
			t = bubble
			srv := c.start()
			_, err := connect(srv).CreateTTL("/lease", nil, zk.FlagTTL, zk.WorldACL(zk.PermAll), time.Minute)
			_, exists := srv.Tree()["/lease"]
			if exists != c.accepted || (err == nil) != c.accepted {
				t.Errorf("%s: got the error %v, and the znode exists = %v", name, err, exists)
			}
		})
	}
}
