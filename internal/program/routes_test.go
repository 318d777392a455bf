package program

import (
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

// everyProbe is enough schedules for all the probes of the locks in testdata.
const everyProbe = 3 * shortSearch

// expectOnly checks that a search has one finding, with a symptom, and that its explanation and fix contain some phrases.
func expectOnly(t *testing.T, out *CheckResult, want judge.Symptom, phrases ...string) {
	t.Helper()
	if got := symptomsOf(out); !slices.Equal(got, []judge.Symptom{want}) {
		t.Fatalf("found %q, want %q", got, want)
	}
	said := fmt.Sprint(out.Finding.Explanation(), out.Finding.Fix())
	for _, phrase := range phrases {
		if !strings.Contains(said, phrase) {
			t.Errorf("the finding lacks %q: %s", phrase, said)
		}
	}
}

// The locks mishandle a loss only when they have the queue to themselves.
func TestLossWithoutContention(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	command, _ := build(t, "go", true)
	for _, c := range []struct {
		variant string
		budget  faultbudget.Budget
		site    string
		fix     string
	}{
		{"lost-create-alone", faultbudget.Budget{faultbudget.LostReply: 1}, "create #1 of acquire on a free lock", "unique prefix"},
		{"one-delete-alone", faultbudget.Budget{faultbudget.LostRequest: 1}, "delete #1 of a release without a waiter", "repeat the delete"},
	} {
		t.Run(c.variant, func(t *testing.T) {
			t.Parallel()
			o := options(command[0], c.variant)
			o.Budget, o.Runs, o.Patience = &c.budget, shortSearch, 3*time.Second
			out := mustCheck(t, o)
			expectOnly(t, out, judge.Orphan, c.fix)
			if row := out.coverage.report()[0]; !slices.Equal(row.Missed, []string{c.site}) {
				t.Errorf("the probes at %q did not pass, want only that at %s", row.Missed, c.site)
			}
		})
	}
}

func TestKazooLeavesZnodeAfterTimeout(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	o := caseOptions(t, "timed-cleanup")
	o.Budget, o.Runs, o.Patience = &faultbudget.Budget{faultbudget.LostRequest: 1}, 48, 4*time.Second
	out := mustCheck(t, o)
	expectOnly(t, out, judge.Orphan, "repeat that delete")

	o.Command[1] = filepath.Join(filepath.Dir(o.Command[1]), "lock_check.py") // the generated example repairs the lock
	out = mustCheck(t, o)
	expect(t, out, "", "")
	if row := out.coverage.report()[0]; len(out.coverage.cleanups) == 0 || row.Missed != nil {
		t.Errorf("the example has the clean-up %v, and has missed %q", out.coverage.cleanups, row.Missed)
	}
}

func TestOwnDeadline(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	command, _ := build(t, "go", true)
	check := func(t *testing.T, variant string) *CheckResult {
		o := options(command[0], variant)
		o.Runs = everyProbe
		o.Hold = 7 * time.Second // the deadline is 5 s, which leaves a busy machine time for its delays
		o.Patience = 4 * time.Second
		return mustCheck(t, o)
	}
	t.Run("its error needs no particular words", func(t *testing.T) {
		t.Parallel()
		out := check(t, "deadline")
		expect(t, out, "", "")
		if got := fmt.Sprint(out.coverage.cleanups); got != "[delete #1 after the lock's own deadline]" {
			t.Errorf("found the clean-up %s", got)
		}
	})
	t.Run("its clean-up is probed", func(t *testing.T) {
		t.Parallel()
		expectOnly(t, check(t, "deadline+one-cleanup"), judge.Orphan, "repeat that delete")
	})
}

func TestHolderDropsItsSession(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	s := newScaffold(t, "go")
	source, err := os.ReadFile("testdata/dropped/main.go")
	if err != nil {
		t.Fatal(err)
	}
	s.Files[s.Main] = string(source)
	for name := range s.Files {
		if filepath.Ext(name) != ".go" {
			delete(s.Files, name)
		}
	}
	command, _ := buildFiles(t, "go", s.Files, false)
	for variant, says := range map[string]string{"closes": "closed its session", "lapses": "never resumed its session", "steps-down": ""} {
		t.Run(variant, func(t *testing.T) {
			t.Parallel()
			o := options(command[0], variant)
			o.Runs, o.Patience = everyProbe, 4*time.Second
			out := mustCheck(t, o)
			if says == "" {
				expect(t, out, "", "")
				return
			}
			expectOnly(t, out, judge.DroppedSession, says, "give the adapter holds", "Keep the session")
		})
	}
}

func TestUseAfterError(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	command, _ := build(t, "go", true)
	for _, c := range []struct {
		variant string
		again   int
		want    judge.Symptom
		says    string
	}{
		{"keeps-mutex", 0, judge.Stuck, "tried once more"},
		{"fails-for-good", 0, "", ""},
		{"fails-for-good", 1, judge.Failure, "had already recovered"},
		{"closes-on-error", 0, "", ""},
	} {
		t.Run(fmt.Sprint(c.variant, " again ", c.again), func(t *testing.T) {
			t.Parallel()
			o := options(command[0], c.variant)
			o.Budget, o.Again = &faultbudget.Budget{faultbudget.Expiry: 1}, c.again
			o.Runs, o.Patience = shortSearch, 4*time.Second
			out := mustCheck(t, o)
			if c.want == "" {
				expect(t, out, "", "")
				return
			}
			expectOnly(t, out, c.want, c.says)
		})
	}
}

func TestDeletedParent(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	o := caseOptions(t, "tidy-parent")
	o.Budget, o.Runs = new(faultbudget.Budget), 2*shortSearch
	out := mustCheck(t, o)
	expectOnly(t, out, judge.DeletedParent, "had deleted the parent znode /orders", "Do not delete the parent")
	if report := reportOf(out); strings.Contains(report, "put the word") {
		t.Errorf("the report takes a refused request for a timeout: %s", report)
	}
}

// The other fixes describe the variants "correct" and "single", which TestVariants checks.
func TestFixOfStaleState(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	command, _ := build(t, "go", true)
	o := options(command[0], "clears-flag")
	o.Budget, o.Runs = &faultbudget.Budget{faultbudget.LostReply: 1}, shortSearch
	expect(t, mustCheck(t, o), "", "")
}
