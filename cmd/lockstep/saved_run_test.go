//go:build unix

package main

import (
	"encoding/base64"
	"os"
	"path/filepath"
	"testing"
	"time"

	"lockstep/internal/repotest/testserver"
	"lockstep/realzk/ensemble"
	"lockstep/scenarios"
)

// A live run on real servers can be saved, and then replayed without the servers.
func TestSaveLiveRun(t *testing.T) {
	t.Parallel()
	e := testserver.ZooKeeper(t, ensemble.Config{Servers: 1, TickTime: 500 * time.Millisecond})
	path := filepath.Join(t.TempDir(), "real.trace")
	term := startTerminal(t, nil, "play", "queue", "--set", "n=2", "--no-quiz", "--on", "zk://"+e.Addrs()[0], "--save", path)
	term.wait("step 1/")
	term.waitAtEnd("PREDECESSOR WATCH")
	term.press("q")
	term.expectExit(0)
	term.checkRestored()
	file, err := os.Open(path)
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	rec, err := scenarios.OpenTrace(file)
	if err != nil {
		t.Fatal(err)
	}
	if rec.Result.Backend != "zk" || rec.CheckEditable() == nil || rec.Trace.Len() == 0 {
		t.Errorf("%+v, %d events", rec.Result, rec.Trace.Len())
	}
	replay := startTerminal(t, nil, "play", path)
	replay.wait("The queue")
	replay.press("f")
	replay.wait("The same moment in the simulator")
	replay.press("q") // closes the menu
	replay.wait("back to the real run")
	replay.press("q")
	if status := replay.waitExit(); status != 0 {
		t.Errorf("exit status %d, want 0", status)
	}
}

// A link opens at its step. Pressing y copies a link to the terminal's clipboard, and the link is also printed on exit.
func TestOpenAndCopyLink(t *testing.T) {
	t.Parallel()
	term := startTerminal(t, nil, "play", "https://example.org/queue.html#lesson=queue,set=n=3,step=4", "--no-quiz", "--base", "https://example.org")
	term.wait("step 4/")
	term.press("\x1b[C")
	term.wait("step 5/")
	const link = "https://example.org/queue.html#lesson=queue,set=n=3,step=5"
	term.press("y")
	term.wait(base64.StdEncoding.EncodeToString([]byte(link)))
	term.press("q")
	term.wait(link + "\r\n")
	term.expectExit(0)
	term.checkRestored()
}

// Package locktest wrote this file for a lock whose Acquire returns an error. The run has no recipe, and its clients report their phases.
func TestOpenTraceOfGoTest(t *testing.T) {
	t.Parallel()
	path, err := filepath.Abs("testdata/locktest.trace")
	if err != nil {
		t.Fatal(err)
	}
	run := startTerminal(t, nil, "run", path)
	run.wait("c1 failed: out of luck")
	run.expectExit(0)

	play := startTerminal(t, nil, "play", path)
	play.wait("No client holds the lock.") // the caption of the queue picture
	play.waitAtEnd("c1 failed: out of luck")
	play.press("q")
	play.expectExit(0)
}
