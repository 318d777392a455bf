//go:build unix

package main

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"lockstep/internal/repotest/testserver"
)

var challengeWinArgs = []string{"challenge", "persistent", "c1.request", "c1.crash", "c2.request", "c2.request"}

// serverDirs returns what is in the program's temporary directory, where each server has its files while it runs.
func serverDirs(t *testing.T, tmp string) (names []string) {
	t.Helper()
	entries, err := os.ReadDir(tmp)
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range entries {
		names = append(names, e.Name())
	}
	return names
}

func TestConfirmKeyReusesAndStopsOneServer(t *testing.T) {
	testserver.NeedZooKeeper(t)
	t.Parallel()
	tmp := t.TempDir()
	term := startTerminal(t, []string{"TMPDIR=" + tmp}, challengeWinArgs...)
	var servers [][]string
	for range 2 {
		term.wait("real ZooKeeper")
		term.press("Z")
		term.wait("replies, and c2 is left waiting")
		servers = append(servers, serverDirs(t, tmp))
		term.press("\r")
		term.wait("a real server")
		term.press("q")
		term.wait("You broke the lock")
	}
	term.press("q")
	term.expectExit(0)
	if len(servers[0]) != 1 || !slices.Equal(servers[0], servers[1]) {
		t.Errorf("the two runs used the servers %q", servers)
	}
	if left := serverDirs(t, tmp); left != nil {
		t.Errorf("%q is left", left)
	}
}

func TestInterruptStopsTheServerOfTheConfirmKey(t *testing.T) {
	testserver.NeedZooKeeper(t)
	t.Parallel()
	tmp := t.TempDir()
	term := startTerminal(t, []string{"TMPDIR=" + tmp}, challengeWinArgs...)
	term.wait("real ZooKeeper")
	term.press("Z")
	term.wait("The same run on a real ZooKeeper")
	term.press("\x03\x03")
	term.expectExit(0)
	if left := serverDirs(t, tmp); left != nil {
		t.Errorf("%q is left", left)
	}
}

func TestConfirmKeySaysHowToGetZooKeeper(t *testing.T) {
	t.Parallel()
	saved := filepath.Join(t.TempDir(), "found.yaml")
	env := []string{"JAVA_HOME=", "ZOOKEEPER_HOME=" + t.TempDir(), "PATH=" + t.TempDir()}
	for _, args := range [][]string{challengeWinArgs, {"check", "queue-by-name", "--tui", "--save", saved}, {"play", saved}} {
		term := startTerminal(t, env, args...)
		term.wait("real ZooKeeper")
		term.press("Z")
		term.wait("apt install")
		term.press("\x03")
		term.waitExit()
	}
}
