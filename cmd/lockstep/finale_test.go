//go:build unix

package main

import (
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	"lockstep/internal/backend"
	"lockstep/internal/presentation/parttable"
	"lockstep/internal/repotest/testserver"
	"lockstep/internal/repotest/tier"
	"lockstep/scenarios"
)

// finaleOn plays the finale with the lock in a file, and returns the cells of its table.
func finaleOn(t *testing.T, on, file string) (cells []parttable.Cell) {
	t.Helper()
	lesson, err := scenarios.Lesson("finale")
	if err != nil {
		t.Fatal(err)
	}
	p, err := lesson.Bind(nil)
	if err == nil {
		p, err = p.WithLock(file)
	}
	if err != nil {
		t.Fatal(err)
	}
	target, err := backend.Parse(on)
	if err != nil {
		t.Fatal(err)
	}
	defer target.Close()
	result, b, err := (&runFlags{target: target}).runPlan(t.Context(), p, target.Real()) // TestMain checks a real run's events
	if err != nil {
		t.Fatal(err)
	}
	defer b.Close()
	for _, part := range result.Parts {
		cells = append(cells, parttable.CellOf(part))
	}
	return cells
}

func TestFinaleAgreesOnRealServers(t *testing.T) {
	testserver.NeedZooKeeper(t)
	t.Parallel()
	const answers, others = "../../internal/check/testdata/exercises/harden.", "../../internal/presentation/parttable/testdata/"
	locks := []struct{ file, fourth string }{
		{others + "parent-first.star", "write rejected"}, // its second create is the one to lose its reply
		{answers + "right-mark-in-data.star", "write rejected"},
		{answers + "right-counter-after-acquiring.star", "write rejected"},
		{answers + "wrong-no-token.star", "deposit lost"},
	}
	for _, lock := range tier.FirstAndSample(t, 1, locks, "finale") {
		t.Run(filepath.Base(lock.file), func(t *testing.T) {
			t.Parallel()
			simulated, real := finaleOn(t, "sim", lock.file), finaleOn(t, "real", lock.file)
			if !reflect.DeepEqual(simulated, real) || real[1].Status != parttable.Held || real[3].Text != lock.fourth || real[4].Status != parttable.Held {
				t.Errorf("simulated: %v\nreal: %v", simulated, real)
			}
		})
	}
}

// Each line appears while the run goes on: the test interrupts a second run, which has printed only its start.
func TestFinaleOnOneServer(t *testing.T) {
	testserver.NeedZooKeeper(t)
	t.Parallel()
	dir, env := privateTempDir(t)
	term := startTerminal(t, env, "run", "finale", "--on", "ensemble:1")
	term.wait("1 real server")
	term.wait("A single server has no leader to replace.")
	term.expectExit(0)

	term = startTerminal(t, env, "run", "finale", "--on", "ensemble:1")
	term.wait("── Part 1 of 5: A holder crashes")
	term.press("\x03")
	term.expectExit(130)
	checkCleanedUp(t, dir)
}

func TestInterruptedFinaleLeavesNoServer(t *testing.T) {
	testserver.NeedZooKeeper(t)
	t.Parallel()
	for what, seen := range map[string]string{"while the servers start": "starting", "while it runs": "HOLDER"} {
		t.Run(what, func(t *testing.T) {
			t.Parallel()
			dir, env := privateTempDir(t)
			home := t.TempDir()
			progress := filepath.Join(home, "lockstep", "progress.json")
			os.MkdirAll(filepath.Dir(progress), 0o777)
			if err := os.WriteFile(progress, []byte(`{"version":1,"lessons":{},"position":"end","step":1}`), 0o666); err != nil {
				t.Fatal(err)
			}
			term := startTerminal(t, append(env, "XDG_CONFIG_HOME="+home))
			for _, screen := range []string{"Finish the course", "Start the finale", "skip to the real servers"} {
				term.wait(screen)
				term.press("\r")
			}
			term.wait("starting")
			if !strings.HasPrefix(seen, "starting") {
				term.wait(seen)
			}
			term.press("\x03")
			term.waitExit()
			checkCleanedUp(t, dir)
		})
	}
}

// The run that follows a real one is real too.
func TestNextRunKeepsItsServers(t *testing.T) {
	testserver.NeedZooKeeper(t)
	t.Parallel()
	dir, env := privateTempDir(t)
	const columns = 100 // so that the key bar has room for every offer
	term := startInTerminal(t, programCommand(t, "play", "herd", "--no-quiz", "--on", "ensemble:1"), columns, env)
	term.wait("step 1/")
	term.waitAtEnd("side by side (simulated)")
	term.press("\r")
	term.waitAtEnd("PREDECESSOR WATCH")
	term.wait("side by side (simulated)") // only the summary of a real run says so
	term.press("\x03")
	term.waitExit()
	checkCleanedUp(t, dir)
}

func TestVerifyOfAWrongLock(t *testing.T) {
	testserver.NeedZooKeeper(t)
	t.Parallel()
	file := filepath.Join(t.TempDir(), "wrong.yaml")
	const scenario = "title: T\nchapter: C\ngoal: G\nprocesses: 1\nlock: queue\nscript: [start: c1, until: c1 holds]\nexpect: [max_holders == 2]\n"
	if err := os.WriteFile(file, []byte(scenario), 0o666); err != nil {
		t.Fatal(err)
	}
	const columns = 200 // so that the last line is not wrapped
	term := startInTerminal(t, programCommand(t, "verify", file, "--on", "zk://"+sharedZooKeeper(t).Addrs()[0]), columns, nil)
	term.wait("0 scenarios matched, ")
	term.wait("1 failed alike")
	term.expectExit(exitCheckFailed)
}
