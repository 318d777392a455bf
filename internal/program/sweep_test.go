package program

import (
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"lockstep/internal/program/judge"
	"lockstep/trace"
)

var (
	seeds = flag.Int("seeds", 0, "number of seeds with which to check each correct lock")
	busy  = flag.Bool("busy", false, "keep every core busy during the checks of -seeds")
)

// TestMutants checks that each mutant of a correct Python lock is rejected, or is listed with a reason. Without -all, it
// checks only that the listed mutants exist.
func TestMutants(t *testing.T) {
	t.Parallel()
	command, dir := build(t, "python", false)
	reasons := readSurvivors(t)
	for _, file := range []string{filepath.Join(dir, "lock_check.py"), "testdata/mutants/queue_lock.py"} {
		text, err := exec.Command(command[0], "testdata/mutants/mutate.py", file).Output()
		var mutants []struct{ Name, Source string }
		if err != nil || json.Unmarshal(text, &mutants) != nil || len(mutants) == 0 {
			t.Fatalf("cannot mutate %s: %v", file, err)
		}
		for i, m := range mutants {
			name := filepath.Base(file) + " | " + m.Name
			reason := reasons[name]
			delete(reasons, name)
			if !*all {
				continue
			}
			t.Run(name, func(t *testing.T) {
				t.Parallel()
				path := filepath.Join(dir, fmt.Sprint(i, "_", filepath.Base(file)))
				if err := os.WriteFile(path, []byte(m.Source), 0o666); err != nil {
					t.Fatal(err)
				}
				switch killed, verdict := killMutant(t, command[0], path); {
				case killed:
					t.Log("killed:", verdict)
				case reason == "":
					t.Error("survived without a listed reason:", verdict)
				default:
					t.Log("survived:", reason)
				}
			})
		}
	}
	for name := range reasons {
		t.Errorf("there is no mutant %s", name)
	}
}

// killMutant runs the default check until its first finding.
func killMutant(t *testing.T, command ...string) (killed bool, verdict string) {
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	o := options(command...)
	o.Hold, o.Patience = DefaultHold, 4*time.Second
	o.FirstFinding = func(*ConfirmedViolation) { stop() }
	out, err := Check(ctx, o)
	if out == nil {
		return true, err.Error()
	}
	return out.Finding != nil, fmt.Sprint(out.Verdict(), out.doubts())
}

// readSurvivors returns the reason for each listed mutant.
func readSurvivors(t *testing.T) map[string]string {
	text, err := os.ReadFile("testdata/mutants/survivors.txt")
	if err != nil {
		t.Fatal(err)
	}
	reasons := map[string]string{}
	for paragraph := range strings.SplitSeq(string(text), "\n\n") {
		reason := ""
		for line := range strings.Lines(paragraph) {
			line = strings.TrimSpace(line)
			if comment, ok := strings.CutPrefix(line, "#"); ok {
				reason += comment
			} else {
				reasons[line] = strings.TrimSpace(reason)
			}
		}
	}
	return reasons
}

// TestNoFalseAlarms runs the default check of library locks and the examples, once for each of -seeds.
func TestNoFalseAlarms(t *testing.T) {
	if *seeds == 0 {
		t.Skip("run make long SUITE=false-alarms")
	}
	java, _ := build(t, "java", true)
	javaExample, _ := build(t, "java", false)
	goExample, _ := build(t, "go", false)
	python, subjects := build(t, "python", true)
	_, example := build(t, "python", false)
	locks := []struct {
		name    string
		command []string
	}{
		{"curator-mutex", slices.Concat(java, []string{"CuratorLock"})},
		{"curator-semaphore-mutex", slices.Concat(java, []string{"CuratorLock", "semaphore"})},
		{"curator-write-lock", slices.Concat(java, []string{"CuratorLock", "write"})},
		{"kazoo", []string{python[0], filepath.Join(subjects, "lock.py"), "library"}},
		{"curator-leader-latch", manualElection(t, "java")},
		{"curator-leader-selector", slices.Concat(java, []string{"CuratorSelector"})},
		{"kazoo-election", manualElection(t, "python")},
		{"java-example", slices.Concat(javaExample, []string{"LockCheck"})},
		{"python-example", []string{python[0], filepath.Join(example, "lock_check.py")}},
		{"go-example", goExample},
	}
	for i := 0; *busy && i < runtime.NumCPU(); i++ {
		spinner := exec.CommandContext(t.Context(), "sh", "-c", `while kill -0 $PPID; do :; done`)
		if err := spinner.Start(); err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { spinner.Wait() }) // killed when the test ends
	}
	for seed := range *seeds {
		for _, l := range locks {
			t.Run(fmt.Sprint(l.name, "/", seed), func(t *testing.T) {
				t.Parallel() // a check mostly waits for its bursts
				o := options(l.command...)
				o.Hold, o.Seed = DefaultHold, uint64(seed)
				expectNoFalseAlarm(t, mustCheck(t, o), l.name)
			})
		}
	}
}

// expectNoFalseAlarm checks that a control has no finding, other than a real bug of Curator 5.4 or kazoo 2.8.
func expectNoFalseAlarm(t *testing.T, out *CheckResult, control string) {
	t.Helper()
	isReal := func(f *ConfirmedViolation) bool {
		switch v := f.violation; control {
		case "curator-semaphore-mutex":
			// If a session expires while it holds the internal mutex, two clients create leases, and each waits for the other's.
			deadlocks := v.Symptom == judge.Stuck && v.Triggers == judge.AfterExpiry
			// If its retries run out while it releases the internal mutex, acquire fails and the lease remains.
			leavesLease := slices.ContainsFunc(v.Reasons, func(r judge.Reason) bool {
				return r.Cause == judge.LeftBehind && strings.Contains(r.Path, "/leases/")
			})
			return deadlocks || leavesLease && v.Triggers&judge.AfterBurst != 0
		case "kazoo":
			// After a timeout, it tries only once to delete its znode.
			return v.Symptom == judge.Orphan && v.Triggers == judge.AfterTimeout|judge.AfterLossInAcquire
		case "curator-leader-latch":
			// If a disconnection or an expiry fails its create, the latch creates a znode when it reconnects, and another when
			// it retries. It can become the leader with the first, delete it in favor of the second, and go on leading.
			return v.Property == judge.Exclusion && holderReplacedZnode(f.Told)
		}
		return false
	}
	if len(out.Findings) == 0 || slices.ContainsFunc(out.Findings, func(f *ConfirmedViolation) bool { return !isReal(f) }) {
		expect(t, out, "", "")
	}
}

// holderReplacedZnode reports whether a run ends with a holder that has asked to delete one of its two znodes since its
// last release.
func holderReplacedZnode(run *trace.Trace) bool {
	replaced := map[trace.Node]bool{}
	c := run.Cursor()
	for e, ok := c.Next(); ok; e, ok = c.Next() {
		if e.Kind != trace.Send || e.Msg.Op != trace.Delete {
			continue
		}
		p := c.State().Procs[e.Node]
		var own []string
		for key, z := range c.State().Znodes {
			if z.Mode == trace.EphemeralZnode && z.Creator == e.Node {
				own = append(own, key.Path)
			}
		}
		replaced[e.Node] = (p.Phase == trace.Acquiring || p.Phase == trace.Holding) && len(own) > 1 && slices.Contains(own, e.Msg.Path)
	}
	return slices.ContainsFunc(c.State().Holders(), func(n trace.Node) bool { return replaced[n] })
}
