//go:build unix

package main

import (
	"errors"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"

	"lockstep/realzk/ensemble"
	"lockstep/realzk/ensemble/ensembletest"
	"lockstep/realzk/ensemble/remote"
	"lockstep/scenarios"
)

// Nothing of a run stays on servers that are somebody else's, although the run was killed, or could not clean up
// because there was no quorum: then that is said, and happens when there is one again. What it made was below the path
// that the address names.
func TestNothingStaysOnTheirServers(t *testing.T) {
	ensembletest.Require(t)
	t.Parallel()
	const below = "/apps"
	e := ensembletest.Start(t, ensemble.Config{Servers: 3, TickTime: 500 * time.Millisecond})
	c := client(t, e)
	if _, err := c.Create(below, nil, 0, zk.WorldACL(zk.PermAll)); err != nil {
		t.Fatal(err)
	}
	c.Close()
	guests := func(dir string) []string {
		c := client(t, e)
		defer c.Close()
		names, _, err := c.Children(dir)
		if err != nil && !errors.Is(err, zk.ErrNoNode) {
			t.Fatal(err)
		}
		return names
	}
	start := func() *terminal {
		term := startTerminal(t, nil, "run", "crash-persistent", "--on", remote.ConnectString(e.Addrs())+below)
		eventually(func() bool { // somebody holds the lock
			run := guests(below)
			return len(run) == 1 && len(guests(below+"/"+run[0]+scenarios.Root)) == 1
		})
		return term
	}
	t.Run("interrupted", func(t *testing.T) {
		term := start()
		term.press(ctrlC)
		term.ends(130)
		noProcess(t, "sweep\x00"+remote.ConnectString(e.Addrs()))
		if left := guests(below); len(left) > 0 {
			t.Errorf("left behind: %v", left)
		}
	})
	t.Run("killed", func(t *testing.T) {
		term := start()
		term.cmd.Process.Signal(syscall.SIGKILL)
		term.end()
		eventually(func() bool { return len(guests(below)) == 0 })
	})
	t.Run("without quorum", func(t *testing.T) {
		term := start()
		for _, server := range []int{0, 1} {
			if err := e.Kill(server); err != nil {
				t.Fatal(err)
			}
		}
		term.wait("could not remove")
		term.wait("will retry the cleanup")
		term.wait("no usable ZooKeeper server")
		term.ends(serverUnusable)
		if all := term.written.String(); strings.Contains(all, "waiting") {
			t.Errorf("it says something about the lock: %q", all)
		}
		for _, server := range []int{0, 1} {
			if err := e.Restart(t.Context(), server); err != nil {
				t.Fatal(err)
			}
		}
		if err := e.AwaitReady(t.Context()); err != nil {
			t.Fatal(err)
		}
		eventually(func() bool { return len(guests(below)) == 0 })
	})
}

func client(t *testing.T, e *ensemble.Ensemble) *zk.Conn {
	c, _, err := zk.Connect(e.Addrs(), 4*time.Second, zk.WithLogInfo(false))
	if err != nil {
		t.Fatal(err)
	}
	return c
}
