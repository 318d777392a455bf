//go:build unix

package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"lockstep/cmd/lockstep/internal/export"
	"lockstep/internal/check"
	"lockstep/internal/course/catalog"
	"lockstep/internal/repotest/testserver"
	"lockstep/internal/repotest/tier"
	"lockstep/realzk/ensemble"
	"lockstep/scenarios"
)

const (
	branchLink    = "lesson=queue,move=57+inject+crash+c3"
	drivenLink    = "lesson=queue,move=57+do+release+c1"
	longLink      = "lesson=herd,set=n=60,move=57+inject+crash+c3" // thousands of requests
	wonChallenge  = "https://example.org/challenge-persistent.html#c1.request,c1.crash,c2.request,c2.request"
	bothHeld      = "gave the same 6 replies, and c1 and c3 thought they held the lock at the same time."
	simulatedText = "more clients hold the lock than it allows"
)

// A workDir is a directory that holds bug.yaml, the counterexample of queue-unchecked.
type workDir string

func newWorkDir(t *testing.T) workDir {
	d := workDir(t.TempDir())
	d.run(t, exitCheckFailed, "check queue-unchecked --save bug.yaml")
	return d
}

func (d workDir) path(name string) string { return filepath.Join(string(d), name) }

// start starts a command line in the directory. The function that it returns checks the exit status.
func (d workDir) start(t *testing.T, line string) (wait func(status int) (stdout, stderr string)) {
	t.Helper()
	var out, diagnostics bytes.Buffer
	cmd := programCommand(t, strings.Fields(line)...)
	cmd.Dir, cmd.Stdout, cmd.Stderr = string(d), &out, &diagnostics
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	return func(status int) (string, string) {
		t.Helper()
		checkExitStatus(t, cmd, status)
		if cmd.ProcessState.ExitCode() != status {
			t.Logf("%s%s", &out, &diagnostics)
		}
		return out.String(), diagnostics.String()
	}
}

func (d workDir) run(t *testing.T, status int, line string) (stdout, stderr string) {
	t.Helper()
	return d.start(t, line)(status)
}

func checkHas(t *testing.T, text string, want ...string) {
	t.Helper()
	for _, part := range want {
		if !strings.Contains(text, part) {
			t.Errorf("the output lacks %q:\n%s", part, text)
		}
	}
}

// verdictOf returns the output of a run from the first line of its verdict, without the line about its servers.
func verdictOf(text string) string {
	_, verdict, _ := strings.Cut("\n"+text, "\nZooKeeper 3.")
	verdict, _, _ = strings.Cut(verdict, "\nThis run used ")
	return verdict
}

// startRelay returns the address of a relay to a server. It passes all that the server sends through edit.
func startRelay(t *testing.T, server string, edit func([]byte) []byte) string {
	l := must(net.Listen("tcp", "127.0.0.1:0"))
	t.Cleanup(func() { l.Close() })
	relay := func(client net.Conn) {
		defer client.Close()
		upstream, err := net.Dial("tcp", server)
		if err != nil {
			return
		}
		go func() {
			io.Copy(upstream, client)
			upstream.Close()
		}()
		for buf := make([]byte, 1<<16); err == nil; {
			var n int
			n, err = upstream.Read(buf)
			client.Write(edit(buf[:n]))
		}
	}
	go func() {
		for {
			client, err := l.Accept()
			if err != nil {
				return
			}
			go relay(client)
		}
	}()
	return l.Addr().String()
}

// Ordered runs on an existing server, which each of them leaves as it found it.
func TestOrderedRuns(t *testing.T) {
	testserver.NeedZooKeeper(t)
	t.Parallel()
	e := testserver.ZooKeeper(t, ensemble.Config{Servers: 1})
	d, server := newWorkDir(t), e.Addrs()[0]
	c := connectEnsemble(t, e.Addrs()...)
	defer c.Close()
	for _, test := range []struct {
		name string
		run  func(t *testing.T, d workDir, server string)
	}{
		{"sources", testOrderedSources},
		{"formats", testOrderedFormats},
		{"verify", testOrderedVerify},
		{"play", testOrderedPlay},
		{"difference", testOrderedDifference},
		{"four at once", testOrderedAtOnce},
		{"interrupt", testOrderedInterrupt},
	} {
		t.Run(test.name, func(t *testing.T) {
			test.run(t, d, server)
			if left, _, err := c.Children("/"); err != nil || len(left) != 1 { // the server's own /zookeeper
				t.Errorf("znodes under the root: %v, %v", left, err)
			}
		})
	}
}

func testOrderedSources(t *testing.T, d workDir, server string) {
	on := " --on zk://" + server
	d.run(t, 0, "run --quiet --save driven.trace "+drivenLink)
	d.run(t, 0, "run --quiet --save won.trace "+wonChallenge)
	for _, source := range []string{"bug.yaml", drivenLink, "driven.trace", wonChallenge, "won.trace"} {
		out, _ := d.run(t, 0, "run "+source+on)
		checkHas(t, out, "c1 → zk  create")
		checkHas(t, verdictOf(out), "gave the same")
		checkLastLines(t, out, "This run used ZooKeeper VERSION at "+server+".")
	}
	out, _ := d.run(t, exitCheckFailed, "run "+branchLink+on) // as in the simulator, the lesson's expectations fail
	checkHas(t, verdictOf(out), "gave the same")

	out, _ = d.run(t, 0, "run lesson=queue,set=n=2,seed=7 --format json"+on)
	checkHas(t, out, `"seed": 7`, `"n": 2`)
	if strings.Contains(out, `"verdict"`) || strings.Contains(out, `"backend": "sim"`) {
		t.Errorf("a link without moves did not run on the real clock:\n%s", out)
	}
}

func testOrderedFormats(t *testing.T, d workDir, server string) {
	run := "run bug.yaml --on zk://" + server
	printed, _ := d.run(t, 0, run+" --save real.trace")
	if again, _ := d.run(t, 0, "run real.trace"); verdictOf(again) != verdictOf(printed) {
		t.Errorf("the saved run ends with:\n%s\nwant:\n%s", verdictOf(again), verdictOf(printed))
	}
	for _, line := range []string{run + " --quiet", "run real.trace --cast real.cast"} {
		out, _ := d.run(t, 0, line)
		checkHas(t, verdictOf(out), bothHeld)
	}
	out, _ := d.run(t, 0, run+" --format json")
	checkHas(t, out, `"verdict"`, `"replies": 6`)
	for format, want := range map[string]string{"events": `"c3"`, "mermaid": "sequenceDiagram", "svg": "<svg"} {
		out, diagnostics := d.run(t, 0, run+" --format "+format)
		checkHas(t, out, want)
		checkHas(t, diagnostics, bothHeld)
	}
	otherLock := "run crash-ephemeral --lock queue --format svg --on zk://" + server
	out, _ = d.run(t, 0, otherLock)
	checkHas(t, out, "c2 holds the lock") // the moment of its ending
	_, diagnostics := d.run(t, exitInvalidInput, otherLock+" --to 12")
	checkHas(t, diagnostics, "has steps 1 to 11")
	_, diagnostics = d.run(t, exitInvalidInput, "run real.trace --on zk://"+server)
	checkHas(t, diagnostics, "real.trace is already a run on real servers", "play real.trace")
}

func testOrderedVerify(t *testing.T, d workDir, server string) {
	line := "verify bug.yaml queue " + wonChallenge + " lesson=table,move=5+inject+crash+c1 --on zk://" + server
	out, _ := d.run(t, exitInvalidInput, line)
	checkHas(t, out, bothHeld, "✓ queue: ", "- table: skipped: ", "3 scenarios matched, 1 skipped.")

	out, _ = d.run(t, exitInvalidInput, line+" --format json")
	var results []map[string]any
	if err := json.Unmarshal([]byte(out), &results); err != nil || len(results) != 4 {
		t.Fatalf("got %s: %v", out, err)
	}
	for key := range results[1] { // of a run on the real clock
		if results[0][key] == nil {
			t.Errorf("the ordered run lacks the key %q", key)
		}
	}
	if results[0]["verdict"] == nil || results[1]["scenario"] != "queue" || results[1]["verdict"] != nil {
		t.Errorf("want a verdict for bug.yaml, and then queue without one:\n%s", out)
	}
}

func testOrderedPlay(t *testing.T, d workDir, server string) {
	term := startTerminal(t, nil, "play", d.path("bug.yaml"), "--on", "zk://"+server, "--save", d.path("played.trace"))
	term.wait("real server")
	term.press("q")
	term.expectExit(0)
	term.checkRestored()
	out, _ := d.run(t, 0, "run played.trace --quiet")
	checkHas(t, out, bothHeld)
}

// If the server names c2's znode otherwise, the run stops before c3 can acquire the lock.
func testOrderedDifference(t *testing.T, d workDir, server string) {
	on := " --on zk://" + startRelay(t, server, func(data []byte) []byte {
		return bytes.ReplaceAll(data, []byte("lock-0000000001"), []byte("lock-0000000007"))
	})
	for _, line := range []string{
		"run bug.yaml --save differs.trace" + on, "run differs.trace", "run differs.trace --cast differs.cast", "run bug.yaml --quiet" + on,
		"run bug.yaml --format json" + on, "run bug.yaml --format mermaid" + on, "run bug.yaml --format svg" + on, "verify bug.yaml" + on,
	} {
		out, diagnostics := d.run(t, exitCheckFailed, line)
		out += diagnostics
		if !strings.Contains(out, "lock-7") && !strings.Contains(out, "lock-0000000007") {
			t.Errorf("%s does not show the real reply:\n%s", line, out)
		}
		for _, claim := range []string{simulatedText, "thought they held", "never had too many holders", "expectations passed"} {
			if strings.Contains(out, claim) {
				t.Errorf("%s claims %q:\n%s", line, claim, out)
			}
		}
	}
	out, _ := d.run(t, exitCheckFailed, "verify bug.yaml --format json"+on)
	checkHas(t, out, `"agrees": false`, `"first_difference"`)
}

func testOrderedAtOnce(t *testing.T, d workDir, server string) {
	for _, source := range []string{"bug.yaml", wonChallenge} {
		line := "run --quiet " + source + " --on zk://" + server
		alone, _ := d.run(t, 0, line)
		var waits []func(int) (string, string)
		for range 4 {
			waits = append(waits, d.start(t, line))
		}
		for _, wait := range waits {
			if out, _ := wait(0); out != alone {
				t.Errorf("beside three other runs:\n%s\nalone:\n%s", out, alone)
			}
		}
	}
}

// The first replies are those of the set-up, and the later ones those of the clients.
func testOrderedInterrupt(t *testing.T, d workDir, server string) {
	for _, moment := range []int32{1, 2, 3, 4, 5, 6, 8, 12, 100} {
		t.Run(fmt.Sprint("before reply ", moment), func(t *testing.T) {
			var cmd *exec.Cmd
			var started sync.WaitGroup
			var replies atomic.Int32
			started.Add(1)
			relay := startRelay(t, server, func(data []byte) []byte {
				if replies.Add(1) == moment {
					started.Wait()
					cmd.Process.Signal(os.Interrupt)
				}
				return data
			})
			cmd = programCommand(t, "run", longLink, "--on", "zk://"+relay)
			if err := cmd.Start(); err != nil {
				t.Fatal(err)
			}
			started.Done()
			checkExitStatus(t, cmd, 130)
			checkNoProcess(t, "sweep\x00"+relay)
		})
	}
}

// A trace file whose scenario gives another run must not be repeated as that other run.
func TestTraceOfAnotherRunIsNotRepeated(t *testing.T) {
	c, moves, err := catalog.OpenChallenge(wonChallenge)
	if err != nil {
		t.Fatal(err)
	}
	win := must(must(check.NewGame(t.Context(), c)).Play(t.Context(), moves)).Run
	other := *win
	other.Plan = must(must(scenarios.ForLock("queue")).Bind(map[string]string{"n": "2"}))
	path := filepath.Join(t.TempDir(), "other.trace")
	if err := (export.File{Path: path}).Write(t.Context(), other.SaveTrace); err != nil {
		t.Fatal(err)
	}
	if _, err := openRealRun(withContext(t), path); err == nil || !strings.Contains(err.Error(), "diverges at event") {
		t.Errorf("got %v, want an error about the replay", err)
	}
}

// Temporary servers start and stop with an ordered run. TestManualExamples runs the commands of the README.
func TestOrderedRunOnTemporaryServers(t *testing.T) {
	testserver.NeedZooKeeper(t)
	t.Parallel()
	d := newWorkDir(t)
	targets := []struct{ on, starting string }{{"ensemble:3", "starting 3 ZooKeeper servers"}, {"real", "starting 1 ZooKeeper server"}}
	for _, target := range tier.FirstAndSample(t, 0, targets, "targets") {
		t.Run(target.on, func(t *testing.T) {
			dir, env := privateTempDir(t)
			term := startTerminal(t, env, "run", d.path("bug.yaml"), "--on", target.on)
			term.wait(target.starting)
			for word := range strings.FieldsSeq(bothHeld) { // the terminal wraps the sentence
				term.wait(word)
			}
			term.expectExit(0)
			checkCleanedUp(t, dir)
		})
	}
	for what, seen := range map[string]string{"interrupted while the server starts": "starting 1", "interrupted while it runs": "ready after"} {
		t.Run(what, func(t *testing.T) {
			dir, env := privateTempDir(t)
			term := startTerminal(t, env, "run", longLink, "--on", "real")
			term.wait(seen)
			term.press(ctrlC)
			term.wait("interrupted")
			term.expectExit(130)
			checkCleanedUp(t, dir)
		})
	}
}
