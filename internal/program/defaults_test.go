package program

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"lockstep/internal/check/faultbudget"
	"lockstep/internal/program/judge"
	"lockstep/internal/repotest/tier"
)

// expectFinding returns the first finding whose title and explanation have all the given parts.
func expectFinding(t *testing.T, out *CheckResult, parts ...string) *ConfirmedViolation {
	t.Helper()
	for _, f := range out.Findings {
		text := fmt.Sprint(f.Title(), f.Explanation())
		if !slices.ContainsFunc(parts, func(part string) bool { return !strings.Contains(text, part) }) {
			return f
		}
	}
	t.Fatalf("no finding says %q: %s", parts, reportOf(out))
	return nil
}

// startOfDefaultCheck limits a check to the first schedules of the default one, unless -all is set.
func startOfDefaultCheck(o Options) Options {
	if !*all {
		o.Runs = shortSearch
		o.Patience = 4 * time.Second
	}
	return o
}

func TestDefaultCheckDisconnectsWaiter(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	out := mustCheck(t, startOfDefaultCheck(caseOptions(t, "queue_lock", "deleted-only")))
	expectFinding(t, out, "a call never returns", "the disconnection itself must wake the waiter")
}

func TestDefaultCheckKeepsSessionAfterFailedRelease(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	out := mustCheck(t, startOfDefaultCheck(caseOptions(t, "queue_lock", "bare-release")))
	expectFinding(t, out, "an orphaned znode", "release failed", "kept its session")
}

// In one process, the lock's own mutex keeps two clients from finding the queue empty together.
func TestDefaultCheckSeesThroughStaticMutex(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	o := caseOptions(t, "queue_lock", "static")
	o.Patience = 4 * time.Second
	expectFinding(t, mustCheck(t, o), "two clients hold the lock")
}

// The lock gives up whenever it is notified. A short try whose timeout ends at that moment succeeds, which excuses every try, but
// not the blocking acquire.
func TestExcusedViolationHidesNoOther(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	python, dir := build(t, "python", false)
	correct, err := os.ReadFile("testdata/mutants/queue_lock.py")
	if err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(dir, "gives_up.py")
	if err := os.WriteFile(file, bytes.Replace(correct, []byte("if not changed.wait"), []byte("if changed.wait"), 1), 0o666); err != nil {
		t.Fatal(err)
	}
	o := options(python[0], file)
	o.FirstFinding = func(f *ConfirmedViolation) {
		if text := fmt.Sprint(f.Explanation()); strings.Contains(text, "was notified") {
			t.Errorf("announced %s, which a later run could excuse", text)
		}
	}
	expectFinding(t, mustCheck(t, o), "gives up although the lock is free", "was notified")
}

func TestFailedReleaseMayFinishInBackground(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	o := caseOptions(t, "late-cleanup")
	o.Budget = &faultbudget.Budget{faultbudget.LostRequest: 1}
	o.Runs = 20 // half of them are probes
	out := mustCheck(t, o)
	expect(t, out, "", "")
	if row := out.coverage.report()[0]; row.Missed != nil || out.observed.AssumedExit != "" {
		t.Errorf("got %+v, and assumed an exit after %q", row, out.observed.AssumedExit)
	}
}

func TestDefaultCheckSweepsContainers(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	check := func(t *testing.T, command []string, noNode, container string) {
		for _, rounds := range []int{2, 1} {
			t.Run(fmt.Sprint("rounds=", rounds), func(t *testing.T) {
				t.Parallel()
				o := options(command...)
				o.Rounds = rounds
				o.Runs = shortSearch
				f := expectFinding(t, mustCheck(t, o), "after the server deletes an empty container", noNode, container)
				o.Schedule = mustParse(t, f.Schedule.String())
				expect(t, mustCheck(t, o), judge.NoErrors, "kinds")
			})
		}
	}
	t.Run("go", func(t *testing.T) {
		command, _ := build(t, "go", true)
		check(t, append(command, "reaped-parent"), "node does not exist", "container /lock")
	})
	if *all {
		t.Run("java", func(t *testing.T) {
			command, _ := build(t, "java", true)
			check(t, append(command, "ReapedParent"), "NoNode", "container /line")
		})
	}
}

func TestDefaultCheckSeparatesSharedHandle(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	check := func(t *testing.T, command []string) {
		o := options(command...)
		o.Patience = 4 * time.Second
		out := mustCheck(t, o)
		expectFinding(t, out, "acquire succeeds although its request failed")
		expectFinding(t, out, "a call never returns", "its session expired")
		said := reportOf(out)
		for _, f := range out.Findings {
			said += transcript(f)
		}
		if strings.Contains(said, "background task") {
			t.Errorf("the report names a background task: %s", said)
		}
	}
	t.Run("go", func(t *testing.T) {
		command, _ := buildFiles(t, "go", withAdapter(t, "go", "testdata/sharedhandle/main.go"), false)
		check(t, command)
	})
	if *all {
		t.Run("java", func(t *testing.T) {
			command, _ := build(t, "java", true)
			check(t, append(command, "SharedHandle"))
		})
	}
}

func TestRerunForgetsSharedSearch(t *testing.T) {
	ch := new(checker)
	ch.tasks.add(requestKind{pattern: "/health"})
	ch.learnedAlone = ch.copyLearned()
	ch.tasks.add(requestKind{pattern: "/lock"})
	ch.usesWatches.Store(true)
	ch.observeSleep(toTicks(time.Minute))
	ch.known.Sleeps = true
	ch.forgetSharedSearch(t.Context())
	if got := ch.copyLearned(); fmt.Sprint(got) != fmt.Sprint(ch.learnedAlone) {
		t.Errorf("the rerun starts with %+v, want %+v", got, ch.learnedAlone)
	}
}
