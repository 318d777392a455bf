package ensemble_test

import (
	"context"
	"errors"
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"lockstep/internal/repotest/testserver"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/zookeeper/wire"
	"lockstep/realzk/ensemble"
	"lockstep/zk"
)

func leaderOf(t *testing.T, e *ensemble.Ensemble) int {
	t.Helper()
	i, err := e.Leader(tier.WaitContext(t))
	if err != nil {
		t.Fatal(err)
	}
	return i
}

func awaitReady(t *testing.T, e *ensemble.Ensemble) {
	t.Helper()
	if err := e.AwaitReady(tier.WaitContext(t)); err != nil {
		t.Fatal(err)
	}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// wantError checks that the message of err contains the given text.
func wantError(t *testing.T, err error, want string) {
	t.Helper()
	if err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("error %v, want one that contains %q", err, want)
	}
}

// states returns the servers' states and roles on one line.
func states(t *testing.T, e *ensemble.Ensemble) string {
	t.Helper()
	var all []string
	for _, s := range e.Status(t.Context()) {
		all = append(all, strings.TrimSpace(fmt.Sprint(s.State, " ", s.Mode)))
	}
	return strings.Join(all, ", ")
}

func TestStandaloneLifecycle(t *testing.T) {
	t.Parallel()
	var progress []string
	e := testserver.ZooKeeper(t, ensemble.Config{Progress: func(ready, total int) {
		progress = append(progress, fmt.Sprint(ready, "/", total))
	}})
	if got := strings.Join(progress, " "); got != "0/1 1/1" {
		t.Errorf("the progress was %s, want 0/1 1/1", got)
	}
	if i := leaderOf(t, e); i != 0 {
		t.Errorf("leader = %d, want 0", i)
	}
	if got := states(t, e); got != "running standalone" {
		t.Errorf("initial state: %s", got)
	}
	c := dial(t, e.Addrs()[0])
	c.call(zk.NewCreate("/kept", []byte("hello"), zk.Persistent, nil, 0))
	if s := e.Status(t.Context())[0]; s.Connections != 1 || s.Sessions != 1 || s.Zxid != 2 || s.PID == 0 || s.Addr != e.Addrs()[0] {
		t.Errorf("with one session and one znode: %+v", s)
	}

	wantError(t, e.Resume(0), "server 1 is not paused (state: running)")
	wantError(t, e.Restart(t.Context(), 0), "server 1 is running; only a killed server can be restarted")
	wantError(t, e.Kill(1), "unknown server 2; expected 1 to 1")
	wantError(t, e.Kill(-1), "unknown server 0; expected 1 to 1")

	must(t, e.Pause(0))
	if got := states(t, e); got != "paused" {
		t.Errorf("after a pause: %s", got)
	}
	wantError(t, e.Pause(0), "server 1 is not running (state: paused)")
	must(t, e.Kill(0))
	if got := states(t, e); got != "killed" {
		t.Errorf("after a kill: %s", got)
	}
	wantError(t, e.Kill(0), "server 1 is not running (state: killed)")
	wantError(t, e.Pause(0), "server 1 is not running (state: killed)")
	canceled, cancel := context.WithCancelCause(t.Context())
	cancel(errors.New("enough"))
	wantError(t, e.Restart(canceled, 0), "enough")
	_, err := e.Leader(canceled)
	wantError(t, err, "no leader: enough; server 1 is killed")

	must(t, e.Restart(t.Context(), 0))
	awaitReady(t, e)
	c = dial(t, e.Addrs()[0])
	if got := c.call(&wire.GetDataRequest{Path: "/kept"}).(*wire.DataReply); string(got.Data) != "hello" {
		t.Errorf("after a restart the data is %q, want %q", got.Data, "hello")
	}
	log, err := os.ReadFile(e.Dir() + "/server1/server.log")
	if n := strings.Count(string(log), "binding to port"); err != nil || n != 2 {
		t.Errorf("the log records %d starts (%v), want 2", n, err)
	}

	proc, err := os.FindProcess(e.Status(t.Context())[0].PID)
	must(t, err)
	must(t, proc.Kill())
	tier.Eventually(t, "the server to exit", func() bool { return states(t, e) == "ended by itself" })
	wantError(t, e.AwaitReady(tier.WaitContext(t)), "exited unexpectedly; last lines of its log")
	_, err = e.Leader(tier.WaitContext(t))
	wantError(t, err, "no leader: ZooKeeper server 1")
	must(t, e.Restart(t.Context(), 0))
	awaitReady(t, e)

	must(t, e.Pause(0))
	checkStop(t, e)
	wantError(t, e.Restart(t.Context(), 0), "has been stopped")
}

func TestLeaderFailover(t *testing.T) {
	t.Parallel()
	e := testserver.ZooKeeper(t, ensemble.Config{Servers: 3, TickTime: 500 * time.Millisecond})
	first := leaderOf(t, e)
	must(t, e.Kill(first))
	second := leaderOf(t, e)
	if second == first {
		t.Fatalf("killed server %d is the leader", first)
	}
	must(t, e.Restart(t.Context(), first))
	awaitReady(t, e)

	must(t, e.Pause(second))
	third := leaderOf(t, e)
	if third == second {
		t.Fatalf("paused server %d is the leader", second)
	}
	must(t, e.Resume(second))
	awaitReady(t, e)
	if got := leaderOf(t, e); got != third {
		t.Errorf("after all servers recovered, leader = %d, want %d", got, third)
	}
	must(t, e.Pause(third)) // Stop must also kill a paused server
}
