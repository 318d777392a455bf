//go:build unix

package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"lockstep/internal/repotest/testserver"
)

// timingScenario waits for no expiry, and has its own name for the tick.
const timingScenario = `title: Timing
chapter: Mine
goal: Name the servers' timing.
text: Timeout {{session_timeout}}, tick {{beat}}.
params: {beat: 2s}
world: {tick: = beat}
lock: queue
processes: 1
script:
  - predict: {ask: "Every {{ beat }} after {{session_timeout}}?", answer: = max_holders}
  - start: c1
  - until: c1 holds
  - release: c1
  - until: c1 done
`

func TestTextNamesTimingOfExistingServer(t *testing.T) {
	testserver.NeedZooKeeper(t)
	t.Parallel()
	for name, c := range map[string]struct{ settings, timeout, tick, notice string }{
		"tick reported":  {"tickTime=1500\nminSessionTimeout=20000\n", "20s", "1.5s", "The servers' tickTime is 1.5s instead of 2s."},
		"tick estimated": {"tickTime=1500\nminSessionTimeout=20000\n4lw.commands.whitelist=srvr\n", "20s", "tickTime", "Judging by their shortest"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			on := " --on zk://" + startServerWith(t, c.settings)
			scenario, saved := filepath.Join(t.TempDir(), "timing.yaml"), filepath.Join(t.TempDir(), "timing.trace")
			if err := os.WriteFile(scenario, []byte(timingScenario), 0o666); err != nil {
				t.Fatal(err)
			}
			text := "Timeout " + c.timeout + ", tick " + c.tick + "."
			question := "Every " + c.tick + " after " + c.timeout + "?"
			runOnLimitedServer(t, "run "+scenario+" --detail --save "+saved+on, 0, text, question, "timeout of 20s instead of 6s", c.notice)
			runOnLimitedServer(t, "run "+saved+" --detail", 0, text, question)
			runOnLimitedServer(t, "run "+scenario+" --format json"+on, 0, question)

			term := startTerminal(t, nil, strings.Fields("run "+scenario+on)...)
			term.wait(text)
			term.expectExit(0)
		})
	}
}

func TestRunThatWouldWaitForHours(t *testing.T) {
	testserver.NeedZooKeeper(t)
	t.Parallel()
	on := " --on zk://" + startServerWith(t, "tickTime=3600000\n4lw.commands.whitelist=srvr\n")
	const timeout, tick = "session timeout of 2h instead of 6s", "tickTime is 1h instead of 2s"
	runOnLimitedServer(t, "run crash-ephemeral"+on, exitServerUnavailable, timeout, tick, "not started")
	runOnLimitedServer(t, "verify crash-ephemeral"+on, exitServerUnavailable, "crash-ephemeral: skipped", timeout)
	runOnLimitedServer(t, "run queue"+on, 0, timeout) // it waits for no expiry

	term := startTerminal(t, nil, strings.Fields("play crash-ephemeral"+on)...)
	term.wait(timeout)
	term.expectExit(exitServerUnavailable)
}
