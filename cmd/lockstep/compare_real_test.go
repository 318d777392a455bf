//go:build unix

package main

import (
	"fmt"
	"strings"
	"testing"

	"lockstep/internal/repotest/testserver"
	"lockstep/zktest"
)

func TestCompareTUIOnRealServers(t *testing.T) {
	testserver.NeedZooKeeper(t)
	t.Parallel()
	dir, env := privateTempDir(t)
	term := startTerminal(t, env, "compare", "herd", "queue", "--tui", "--no-quiz", "--n", "5", "--on", "ensemble:1")
	term.wait("herd vs. queue")
	term.press("G")
	term.wait("30 in total")
	term.press("r")
	term.wait("420 in total")
	term.press("r") // quit during a run
	term.wait("running 100 clients")
	term.press("q")
	term.wait("starting 1 ZooKeeper server")
	term.expectExit(0)
	checkCleanedUp(t, dir)
}

// The sizes come from ZooKeeper's wire format, for a path without a chroot.
func TestCompareMeasuresBytes(t *testing.T) {
	t.Parallel()
	const (
		path         = 4 + len("/lock/lock-node")
		request      = 4 + 8 + path                 // length, header and path
		reply        = 4 + 16                       // length and header
		create       = request + 4 + 27 + 4 + reply // no data, the open ACL and the mode
		exists       = request + 1 + reply + 68     // the watch flag and the stat
		remove       = request + 4 + reply          // the version
		notification = reply + 8 + path
		turn         = create + path + remove // only a successful create returns the path
		wait         = create + exists + notification
	)
	server := "zk://" + zktest.Start(t).Addr()
	out, err := programCommand(t, "compare", "herd", "queue", "--n", "2", "--format", "csv", "--on", server).CombinedOutput()
	want := fmt.Sprintf("\n2,herd,6,1,13,0,0,2,completed,%d,,true,", 2*turn+wait)
	if err != nil || !strings.Contains(string(out), want) {
		t.Errorf("got %v and:\n%s\nwant %q", err, out, want)
	}
}
