package program

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"lockstep/internal/check/faultbudget"
	"lockstep/internal/program/judge"
	"lockstep/internal/repotest/tier"
)

// caseOptions returns the options that run a fresh copy of a program in testdata/cases.
func caseOptions(t *testing.T, name string, args ...string) Options {
	t.Helper()
	python, dir := build(t, "python", false)
	if err := os.CopyFS(dir, os.DirFS("testdata/cases")); err != nil {
		t.Fatal(err)
	}
	return options(append([]string{python[0], filepath.Join(dir, name+".py")}, args...)...)
}

// reportOf returns the sentences of a report.
func reportOf(out *CheckResult) string {
	report := fmt.Sprint(out.Verdict(), out.WithoutFaults(), out.Details())
	for _, f := range out.Findings {
		report += fmt.Sprint(f.Title(), f.Explanation(), f.Output())
	}
	return report
}

// TestSubtleCases checks the programs in testdata/cases, which once had a wrong verdict or explanation. Without -all, it
// checks only those whose bugs the Go variants lack.
func TestSubtleCases(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	ciRuns := map[string]int{"optimist-once": 12, "resumes-leading": 24} // to reach the fault that shows the bug
	for _, c := range []struct {
		file          string // without its extension, and with any arguments
		always, fails bool
		budget        *faultbudget.Budget
		want, wrong   string // parts of the report
	}{
		{"watcher-raises", true, true, new(faultbudget.Budget), "KeyError", "already deleted"},
		{"correct", false, false, nil, "Longest wait", "It polls"},
		{"stale-flag", false, true, nil, "after a failed release", "sort differently"},
		{"text-sort", false, true, nil, "sequence numbers reach 10", "sort differently"},
		{"leak", false, false, nil, "/alive-", "It polls"},
		{"impatient", false, true, nil, "during a long hold", "leaves"},
		{"owner-field", false, false, nil, "Longest wait", "It polls"},
		{"skips-delete", false, true, nil, "without sending a request", "two clients"},
		{"election", false, false, &faultbudget.Budget{faultbudget.LostConnection: 1, faultbudget.Expiry: 1}, "answers no to holds", "holds answered no"},
		{"keeps-leading", false, true, &faultbudget.Budget{faultbudget.Expiry: 1}, "still answered yes", "never returns"},
		{"resumes-leading", true, true, &faultbudget.Budget{faultbudget.Expiry: 1}, "still answered yes", "never returns"},
		{"undefined-name", true, true, &faultbudget.Budget{faultbudget.Crash: 1}, "NameError", "own timeout"},
		{"optimist", false, true, nil, "requests in a row", "left behind"},
		{"optimist-once", true, true, &faultbudget.Budget{faultbudget.LostRequest: 1}, "got no reply to its last request", "in a row"},
		{"careful", false, false, nil, "burst: at 2 of 6", "did not finish"}, // only its listing of the queue gives up
		{"stubborn-optimist", false, false, nil, "--lost-request 15", "burst: at 6 of 6"},
		{"stubborn-optimist", false, true, &faultbudget.Budget{faultbudget.LostRequest: faultbudget.MaxFaults}, "requests in a row", "still retrying"},
		{"release-raises", false, true, &faultbudget.Budget{faultbudget.LostRequest: 1}, "kept its session", "assumed that it exits"},
		{"own-timeout", false, false, new(faultbudget.Budget), "caused by LockTimeout", "herd"},
		{"stops-client", false, true, new(faultbudget.Budget), "had closed its session", "sort differently"},
		{"timed EmptyRelease", false, true, nil, "left /jobs/", "/clients"},
		{"timed OnlyChild", false, true, nil, "for most of that call", "never returns"},
		{"timed StepsDown", false, false, nil, "still needs a fencing token", "holds answered no"},
		{"timed TryRaises", false, false, nil, "the lock's own timeout", "never timed out"},
		{"timed SlowPoller", false, false, nil, "Longest wait", "never acquired"},
		{"timed Timed busy_health", true, false, new(faultbudget.Budget), "no violation", "It polls"},
		{"timed Timed slow_write_check", false, false, new(faultbudget.Budget), "no violation", "did not recur"},
		{"resigns-by-closing", false, false, &faultbudget.Budget{faultbudget.LostConnection: 1}, "Longest wait", "left behind"},
	} {
		if !c.always && !*all {
			continue
		}
		t.Run(c.file, func(t *testing.T) {
			t.Parallel()
			words := strings.Fields(c.file)
			o := caseOptions(t, words[0], words[1:]...)
			o.Budget = c.budget
			if c.file == "impatient" {
				o.Hold = 10 * time.Second
			}
			if c.file == "own-timeout" {
				o.Hold = DefaultHold
			}
			if !*all {
				o.Runs, o.Patience = cmp.Or(ciRuns[c.file], 4), 3*time.Second
			}
			out := mustCheck(t, o)
			report := reportOf(out)
			if (out.Finding != nil) != c.fails || !strings.Contains(report, c.want) || strings.Contains(report, c.wrong) {
				t.Errorf("got %s, want failure = %v with %q and without %q", report, c.fails, c.want, c.wrong)
			}
		})
	}
}

func TestChosenRoundsAreKept(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for _, chosen := range []bool{false, true} {
		o := caseOptions(t, "second-use")
		o.Budget, o.Runs, o.KeepRounds = new(faultbudget.Budget), 12, chosen
		out := mustCheck(t, o)
		want, rounds := judge.Property(""), 1
		if chosen {
			want, rounds = judge.Exclusion, 2
		}
		expect(t, out, want, "")
		saysOnce := slices.Contains(out.assumptions(), msg.T("assume.single-use"))
		if out.options.Rounds != rounds || saysOnce == chosen {
			t.Errorf("chosen = %v: checked %d rounds with the assumptions %q", chosen, out.options.Rounds, out.assumptions())
		}
	}
}

func TestBlockedCallbackHasNoLesson(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	o := caseOptions(t, "callback-election")
	o.Budget = new(faultbudget.Budget)
	o.Runs = 4
	o.Patience = 3 * time.Second
	out := mustCheck(t, o)
	if out.Finding == nil {
		t.Fatalf("got %s, want a failure", out.Verdict())
	}
	for _, f := range out.Findings {
		if f.Example() != "" || f.Chapter() != "" || !strings.Contains(fmt.Sprint(f.Explanation()), "no callback blocks") {
			t.Errorf("got %q with the example %q and chapter %q", f.Explanation(), f.Example(), f.Chapter())
		}
	}
}

// manualElection builds the election that the manual shows for a language, and returns its command.
func manualElection(t *testing.T, language string) []string {
	manual, err := os.ReadFile("../../docs/programs.md")
	code := regexp.MustCompile("(?s)## Elections.*?```" + language + "\n(.*?)```").FindSubmatch(manual)
	if code == nil {
		t.Fatalf("the manual has no election in %s (%v)", language, err)
	}
	s := newScaffold(t, language)
	s.Files[s.Main] = string(code[1])
	command, dir := buildFiles(t, language, s.Files, false)
	return append(command, map[string]string{"java": "LockCheck", "python": filepath.Join(dir, s.Main)}[language])
}

func TestElectionsOfTheManual(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for _, language := range []string{"java", "python"} {
		t.Run(language, func(t *testing.T) {
			t.Parallel()
			o := options(manualElection(t, language)...)
			if !*all {
				o.Runs = shortSearch
			}
			out := mustCheck(t, o)
			expectNoFalseAlarm(t, out, map[string]string{"java": "curator-leader-latch", "python": "kazoo-election"}[language])
			if asked := slices.Contains(out.assumptions(), msg.T("assume.holds")); asked != (language == "java") || out.layout.deniesHolding {
				t.Errorf("got the verdict %q with the assumptions %q", out.Verdict(), out.assumptions())
			}
		})
	}
}
