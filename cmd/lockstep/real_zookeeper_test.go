//go:build unix

package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"lockstep/fakeredis/redistest"
	"lockstep/realzk/ensemble/ensembletest"
)

// temporary gives the program a folder of its own for what it leaves lying about for a while.
func temporary(t *testing.T) (dir string, env []string) {
	dir = t.TempDir()
	return dir, []string{"TMPDIR=" + dir}
}

// nothingLeft checks that servers, which live in that folder, are gone with it.
func nothingLeft(t *testing.T, dir string) {
	t.Helper()
	if left, err := os.ReadDir(dir); err != nil || len(left) > 0 {
		t.Errorf("left behind: %v, %v", left, err)
	}
	noProcess(t, dir+"/lockstep-ensemble")
}

// noProcess checks that nothing runs that was called with this.
func noProcess(t *testing.T, with string) {
	t.Helper()
	processes, _ := filepath.Glob("/proc/[0-9]*/cmdline") // where there is such a thing
	for _, p := range processes {
		if line, err := os.ReadFile(p); err == nil && strings.Contains(string(line), with) {
			t.Errorf("%s still runs: %q", p, line)
		}
	}
}

// Servers start with a run and go with it. The counts are those of the simulated world.
func TestRunOnEnsemble(t *testing.T) {
	ensembletest.Require(t)
	t.Parallel()
	dir, env := temporary(t)
	term := startTerminal(t, env, "run", "queue", "--set", "n=20", "--on", "ensemble:3", "--quiet")
	term.wait("starting 3 ZooKeeper servers")
	term.wait("ready after")
	term.wait("98 requests: 39 getChildren, 20 create, 20 delete, 19 exists")
	term.wait("215 messages in total")
	term.ends(0)
	nothingLeft(t, dir)
}

// Ctrl-C ends a run wherever it is, and the servers with it.
func TestInterruptOnEnsemble(t *testing.T) {
	ensembletest.Require(t)
	for what, seen := range map[string]string{"while the servers start": "starting 3", "while it runs": "ready after"} {
		t.Run(what, func(t *testing.T) {
			t.Parallel()
			dir, env := temporary(t)
			term := startTerminal(t, env, "run", "crash-persistent", "--on", "ensemble:3") // waits for an expiry
			term.wait(seen)
			term.press("\x03")
			term.wait("interrupted")
			term.ends(130)
			nothingLeft(t, dir)
		})
	}
}

// A run on real servers is on the screen while it happens, and afterwards one steps back in it.
func TestWatchOnEnsemble(t *testing.T) {
	ensembletest.Require(t)
	t.Parallel()
	dir, env := temporary(t)
	term := startTerminal(t, env, "play", "session-expiry", "--set", "timeout=2s", "--set", "tick=500ms", "--on", "ensemble:1")
	term.wait("real server")
	term.press("\x1b[C") // there is no next yet
	term.wait("The run is still in progress")
	term.wait("SESSION EXPIRY")
	term.press("g")
	term.wait("c1 holds the lock. c2 is waiting")
	term.press("q")
	term.ends(0)
	term.restored()
	nothingLeft(t, dir)
}

// One key plays a lesson on three real servers, which are gone when the program is.
func TestRealServersFromTheLessons(t *testing.T) {
	ensembletest.Require(t)
	t.Parallel()
	dir, env := temporary(t)
	term := startTerminal(t, env)
	term.wait("first lesson")
	term.press("l")
	term.wait("learning paths")
	term.press("0")
	term.wait("enter")
	term.press("r")
	term.wait("of 3 servers ready")
	term.wait("real server")
	term.wait("HERD EFFECT") // at its end
	term.press("q")
	term.wait("lessons")
	term.press("q")
	term.ends(0)
	term.restored()
	nothingLeft(t, dir)
}

// Lessons are compared in both worlds. What a world lacks is left out, and said.
func TestVerify(t *testing.T) {
	redistest.Require(t)
	ensembletest.Require(t)
	t.Parallel()
	dir, env := temporary(t)
	term := startTerminal(t, env, "verify", "queue", "table", "redisson-twice", "leader-failover")
	term.wait("1 of 4: queue: matched")
	term.wait("table: skipped")
	term.wait("redisson-twice: matched")
	term.wait(" queue: The queue")
	term.wait("c1 c2 c3 c4 c5")
	term.wait(" leader-failover: Leader failover")
	term.wait("3 scenarios matched, 1 skipped.")
	term.ends(0)
	if all := term.written.String(); !strings.Contains(all, "starting 3 ZooKeeper servers") { // before or after what is left out
		t.Errorf("it does not say that it starts servers: %q", all)
	}
	nothingLeft(t, dir)
}
