//go:build unix

package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"lockstep/internal/repotest/testserver"
)

// privateTempDir returns a new directory and the environment that makes the program use it for temporary files.
func privateTempDir(t *testing.T) (dir string, env []string) {
	dir = t.TempDir()
	return dir, []string{"TMPDIR=" + dir}
}

// checkCleanedUp checks that dir is empty and that no ensemble process that used it is still running.
func checkCleanedUp(t *testing.T, dir string) {
	t.Helper()
	if left, err := os.ReadDir(dir); err != nil || len(left) > 0 {
		t.Errorf("left behind: %v, %v", left, err)
	}
	checkNoProcess(t, dir+"/lockstep-ensemble")
}

// checkNoProcess checks that no running process has substr in its command line.
func checkNoProcess(t *testing.T, substr string) {
	t.Helper()
	processes, _ := filepath.Glob("/proc/[0-9]*/cmdline") // empty on systems without /proc
	for _, p := range processes {
		if line, err := os.ReadFile(p); err == nil && strings.Contains(string(line), substr) {
			t.Errorf("%s is still running: %q", p, line)
		}
	}
}

// The servers start and stop with the run, and the counts match those of the simulator.
func TestRunOnEnsemble(t *testing.T) {
	testserver.NeedZooKeeper(t)
	t.Parallel()
	dir, env := privateTempDir(t)
	term := startTerminal(t, env, "run", "queue", "--set", "n=20", "--on", "ensemble:3", "--quiet")
	term.wait("starting 3 ZooKeeper servers")
	term.wait("ready after")
	term.wait("98 requests: 39 getChildren, 20 create, 20 delete, 19 exists")
	term.wait("215 messages, including the replies")
	term.expectExit(0)
	checkCleanedUp(t, dir)
}

// Ctrl-C ends a run at any stage and stops its servers.
func TestInterruptOnEnsemble(t *testing.T) {
	testserver.NeedZooKeeper(t)
	t.Parallel()
	for what, stage := range map[string]struct{ on, seen string }{
		"while the servers start": {"ensemble:3", "starting 3"},
		"while it runs":           {"ensemble:1", "ready after"}, // TestInterruptedFinaleLeavesNoServer has three
	} {
		t.Run(what, func(t *testing.T) {
			t.Parallel()
			dir, env := privateTempDir(t)
			term := startTerminal(t, env, "run", "crash-persistent", "--on", stage.on) // this lesson runs long, because it waits for a session to expire
			term.wait(stage.seen)
			term.press("\x03")
			term.wait("interrupted")
			term.expectExit(130)
			checkCleanedUp(t, dir)
		})
	}
}

// The player shows a run on real servers live, and can step back through it afterwards.
func TestWatchOnEnsemble(t *testing.T) {
	testserver.NeedZooKeeper(t)
	t.Parallel()
	dir, env := privateTempDir(t)
	term := startTerminal(t, env, "play", "session-expiry", "--no-quiz", "--set", "timeout=2s", "--set", "tick=500ms", "--on", "ensemble:1")
	term.wait("real server")
	term.wait("Each client has a session")
	term.waitAtEnd("SESSION EXPIRY")
	term.press("g")
	term.wait("Each client has a session")
	term.press("q")
	term.expectExit(0)
	term.checkRestored()
	checkCleanedUp(t, dir)
}

// Pressing r in the browser plays a lesson on three real servers, which stop when the program exits.
func TestRealServersFromBrowser(t *testing.T) {
	testserver.NeedZooKeeper(t)
	t.Parallel()
	dir, env := privateTempDir(t)
	term := startTerminal(t, env, "--no-quiz")
	term.wait("Start the course")
	term.press("l")
	term.wait("filter")
	term.press("r")
	term.wait("of 3 servers ready")
	term.wait("real server")
	term.waitAtEnd("HERD EFFECT") // the lesson's summary
	term.press("q")
	term.wait("filter")
	term.press("q")
	term.wait("the course")
	term.press("q")
	term.expectExit(0)
	term.checkRestored()
	checkCleanedUp(t, dir)
}

// The verify command compares simulated and real runs, and reports lessons without a real backend as skipped.
func TestVerifyCommand(t *testing.T) {
	testserver.NeedRedis(t)
	testserver.NeedZooKeeper(t)
	t.Parallel()
	dir, env := privateTempDir(t)
	term := startTerminal(t, env, "verify", "queue", "table", "redisson-twice", "leader-failover")
	term.wait("1 of 4: queue: matched")
	term.wait("table: skipped")
	term.wait("redisson-twice: matched")
	term.wait(" queue: The queue")
	term.wait("c1 c2 c3 c4 c5")
	term.wait(" leader-failover: Leader failover")
	term.wait(", ZooKeeper 3.")
	term.wait("3 scenarios matched, 1 skipped.")
	term.wait("cannot verify table: ")
	term.expectExit(exitInvalidInput)
	if all := term.written.String(); !strings.Contains(all, "starting 3 ZooKeeper servers") { // may be printed before or after the line for the skipped lesson
		t.Errorf("no message about starting the servers: %q", all)
	}
	checkCleanedUp(t, dir)
}
