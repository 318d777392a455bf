//go:build unix

package main

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"

	"lockstep/cmd/lockstep/internal/costs"
	"lockstep/internal/repotest/testserver"
	"lockstep/internal/repotest/tier"
	"lockstep/realzk"
)

// connectionLimit admits the default sizes of compare up to 10, and one run of 10 clients but not two.
const connectionLimit = 14

// startLimitedServer starts a server with a low maxClientCnxns and, as by default, without TTL znodes or any
// four-letter command but srvr.
func startLimitedServer(t *testing.T) (addr string) {
	t.Helper()
	return startServerWith(t, fmt.Sprintf("maxClientCnxns=%d\nextendedTypesEnabled=false\n4lw.commands.whitelist=srvr\n", connectionLimit))
}

// startServerWith starts a server whose zoo.cfg ends with the given lines.
func startServerWith(t *testing.T, settings string) (addr string) {
	t.Helper()
	return startStandalone(t, nil, plaintextPort+settings)
}

// runOnLimitedServer runs the program and returns its standard output. It checks the exit status, that the output or
// the diagnostics contain each wanted text, and that no expectation or cleanup is reported to have failed.
func runOnLimitedServer(t *testing.T, args string, status int, want ...string) string {
	t.Helper()
	var stdout, stderr strings.Builder
	cmd := programCommand(t, strings.Fields(args)...)
	cmd.Env, cmd.Stdout, cmd.Stderr = append(os.Environ(), "LC_ALL=C.UTF-8"), &stdout, &stderr
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	defer cmd.Process.Kill()
	checkExitStatus(t, cmd, status)
	all := stdout.String() + stderr.String()
	for _, text := range want {
		if !strings.Contains(all, text) {
			t.Errorf("%s: no %q in:\n%s", args, text, all)
		}
	}
	if strings.Contains(all, "expectation failed") || strings.Contains(all, "✗") || strings.Contains(all, "could not remove") {
		t.Errorf("%s: unexpected failure in:\n%s", args, all)
	}
	if strings.Contains(all, "cannot stop a client") {
		t.Errorf("%s: a client was left blocked:\n%s", args, all)
	}
	return stdout.String()
}

// writeOrderedScenario returns the path of a scenario in which the clients queue for a lock. Its last step makes a real
// server follow the simulator.
func writeOrderedScenario(t *testing.T, name string, clients int) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), name+".yaml")
	text := fmt.Sprintf("title: Queue\nchapter: Tests\ngoal: Test.\nlock: queue\nprocesses: %d\n"+
		"script: [start: all, until: settled, stop: End.]\n", clients)
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

// The subtests share the server's connections, so they run one at a time.
func TestServerLimits(t *testing.T) {
	testserver.NeedZooKeeper(t)
	t.Parallel()
	addr := startLimitedServer(t)
	on := " --on zk://" + addr
	const tooMany = "the likely cause is maxClientCnxns"

	t.Run("default sizes are skipped", func(t *testing.T) {
		var got, want costs.Table
		for table, args := range map[*costs.Table]string{&got: on, &want: " --n 2,3,4,10"} {
			if err := json.Unmarshal([]byte(runOnLimitedServer(t, "compare herd queue --format json"+args, 0)), table); err != nil {
				t.Fatal(err)
			}
		}
		if !slices.EqualFunc(got.Rows, want.Rows, func(a, b costs.Row) bool { return a.N == b.N && a.Costs[1].Requests == b.Costs[1].Requests }) {
			t.Errorf("rows %v, want the simulator's sizes and requests for queue: %v", got.Rows, want.Rows)
		}
		if got.Skipped == nil || !slices.Equal(got.Skipped.Sizes, []int{100}) || !strings.Contains(got.Skipped.Reason, tooMany) {
			t.Fatalf("skipped %+v, want n=100 because of maxClientCnxns", got.Skipped)
		}
		var text strings.Builder
		if err := got.WriteText(&text, costs.Terminal{Width: 80, Paint: newPainter().line}); err != nil {
			t.Fatal(err)
		}
		if !strings.Contains(text.String(), "Skipped n = 100: the servers refused that many connections. The likely cause is maxClientCnxns.") {
			t.Errorf("the table does not name the skipped size:\n%s", &text)
		}
	})
	t.Run("requested sizes fail", func(t *testing.T) {
		runOnLimitedServer(t, "compare herd queue --n 20"+on, exitServerUnavailable, "herd with n=20", tooMany)
		runOnLimitedServer(t, "run queue --set n=20"+on, exitServerUnavailable, tooMany)
		runOnLimitedServer(t, "verify queue --set n=20"+on, exitServerUnavailable, "queue: skipped", tooMany)
	})
	t.Run("verify runs what fits alone", func(t *testing.T) {
		runOnLimitedServer(t, "verify queue queue --set n=10"+on, 0, "2 scenarios matched.")
	})
	t.Run("verify skips a followed run and continues", func(t *testing.T) {
		large, small := writeOrderedScenario(t, "large", 2*connectionLimit), writeOrderedScenario(t, "small", 2)
		runOnLimitedServer(t, "verify "+large+" "+small+on, exitServerUnavailable, "large: skipped", tooMany, "1 scenario matched")
	})
	t.Run("TTL znodes", func(t *testing.T) {
		runOnLimitedServer(t, "run kinds --quiet"+on, exitServerUnavailable, "extendedTypesEnabled=true")
		runOnLimitedServer(t, "verify kinds"+on, exitServerUnavailable, "kinds: skipped", "extendedTypesEnabled=true")
	})
	t.Run("play", func(t *testing.T) {
		term := startTerminal(t, nil, "play", "queue", "--set", "n=20", "--no-quiz", "--on", "zk://"+addr)
		term.wait("maxClientCnxns")
		term.press("q")
		term.wait(tooMany)
		term.expectExit(exitServerUnavailable)
	})
	t.Run("four-letter commands", func(t *testing.T) {
		w, err := realzk.New(t.Context(), realzk.Config{Servers: []string{addr}, Processes: []string{"c1"}, Program: func(*realzk.Process) {},
			Timeout: 10 * time.Second, Ask: true})
		if err != nil {
			t.Fatal(err)
		}
		defer w.Close()
		tier.Eventually(t, "the disabled commands to be noticed", func() bool {
			return slices.Equal(w.DisabledCommands(), []string{"cons", "dump", "mntr", "wchs"})
		})
	})
	t.Run("locks", func(t *testing.T) {
		c := connectEnsemble(t, addr)
		defer c.Close()
		if err := zk.NewLock(c, "/jobs", zk.WorldACL(zk.PermAll)).Lock(); err != nil {
			t.Fatal(err)
		}
		runOnLimitedServer(t, "locks "+addr, 0, "/jobs", "4lw.commands.whitelist")
	})
	t.Run("no connection left", func(t *testing.T) {
		for range connectionLimit {
			c := connectEnsemble(t, addr)
			defer c.Close()
			tier.Eventually(t, "a session", func() bool { return c.State() == zk.StateHasSession })
		}
		runOnLimitedServer(t, "locks "+addr, exitServerUnavailable, "maxClientCnxns")
	})
}
