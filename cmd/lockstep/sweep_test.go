//go:build unix

package main

import (
	"errors"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"

	"lockstep/internal/backend/remote"
	"lockstep/internal/repotest/testserver"
	"lockstep/internal/repotest/tier"
	"lockstep/realzk/ensemble"
	"lockstep/scenarios"
)

// A run on external servers removes its znodes, even if it is killed. If it cannot clean up because the quorum is lost,
// it reports this and retries once the quorum is restored. Its znodes are under the connection string's chroot.
func TestCleanupOnExternalServers(t *testing.T) {
	testserver.NeedZooKeeper(t)
	t.Parallel()
	const chroot = "/apps"
	e := testserver.ZooKeeper(t, ensemble.Config{Servers: 3, TickTime: 500 * time.Millisecond})
	c := connectEnsemble(t, e.Addrs()...)
	if _, err := c.Create(chroot, nil, 0, zk.WorldACL(zk.PermAll)); err != nil {
		t.Fatal(err)
	}
	c.Close()
	children := func(dir string) []string {
		c := connectEnsemble(t, e.Addrs()...)
		defer c.Close()
		names, _, err := c.Children(dir)
		if err != nil && !errors.Is(err, zk.ErrNoNode) {
			t.Fatal(err)
		}
		return names
	}
	start := func(t *testing.T) *terminal {
		term := startTerminal(t, nil, "run", "crash-persistent", "--on", remote.ConnectString(e.Addrs())+chroot)
		tier.Eventually(t, "a client to hold the lock", func() bool {
			run := children(chroot)
			return len(run) == 1 && len(children(chroot+"/"+run[0]+scenarios.Root)) == 1
		})
		return term
	}
	t.Run("interrupted", func(t *testing.T) {
		term := start(t)
		term.press(ctrlC)
		term.expectExit(130)
		checkNoProcess(t, "sweep\x00"+remote.ConnectString(e.Addrs()))
		if left := children(chroot); len(left) > 0 {
			t.Errorf("left behind: %v", left)
		}
	})
	t.Run("killed", func(t *testing.T) {
		term := start(t)
		term.cmd.Process.Signal(syscall.SIGKILL)
		term.waitExit()
		tier.Eventually(t, "the run's znodes to be deleted", func() bool { return len(children(chroot)) == 0 })
	})
	t.Run("without quorum", func(t *testing.T) {
		term := start(t)
		for _, server := range []int{0, 1} {
			if err := e.Kill(server); err != nil {
				t.Fatal(err)
			}
		}
		term.wait("could not remove")
		term.wait("will retry the cleanup")
		term.wait("no usable ZooKeeper server")
		term.expectExit(exitServerUnavailable)
		if all := term.screen.Transcript(); strings.Contains(all, "waiting") {
			t.Errorf("unexpected output about the lock: %q", all)
		}
		for _, server := range []int{0, 1} {
			if err := e.Restart(t.Context(), server); err != nil {
				t.Fatal(err)
			}
		}
		if err := e.AwaitReady(t.Context()); err != nil {
			t.Fatal(err)
		}
		tier.Eventually(t, "the run's znodes to be deleted", func() bool { return len(children(chroot)) == 0 })
	})
}

func connectEnsemble(t *testing.T, addrs ...string) *zk.Conn {
	c, _, err := zk.Connect(addrs, 4*time.Second, zk.WithLogInfo(false))
	if err != nil {
		t.Fatal(err)
	}
	return c
}
