//go:build unix

package main

import (
	"testing"

	"lockstep/internal/repotest/testserver"
)

func TestOverviewOnRealServers(t *testing.T) {
	testserver.NeedZooKeeper(t)
	testserver.NeedRedis(t)
	t.Parallel()
	dir, env := privateTempDir(t)
	term := startTerminal(t, env, "play", "failover", "--no-quiz", "--set", "down_after=3s", "--on", "real")
	for _, text := range []string{"Recording on real servers", "running on real servers", "(real)", "(real)", "(simulated)"} {
		term.wait(text)
	}
	term.press("G")
	term.wait("servers in this run")
	term.wait("ZooKeeper 3.")
	term.press("q")
	term.expectExit(0)
	term.checkRestored()
	checkCleanedUp(t, dir)
}
