package main

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/check"
	"lockstep/internal/repotest/teatest"
	"lockstep/internal/repotest/tier"
)

// This file tests what the default check tries, and what its report says.

func wantMatches(t *testing.T, out []byte, patterns ...string) {
	t.Helper()
	for _, pattern := range patterns {
		if !regexp.MustCompile(pattern).Match(out) {
			t.Errorf("no match for %s in:\n%s", pattern, out)
		}
	}
}

func TestDefaultCheckJudgesTokensAndOperators(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	hardened, err := os.ReadFile(surveyLocks + "hardened.star")
	if err != nil {
		t.Fatal(err)
	}
	truncated := new(fixCase).save(t, strings.Replace(string(hardened), "znode.czxid", "znode.czxid & 0xffffffff", 1))
	for file, row := range map[string]string{
		courseAnswers + "harden.wrong-keeps-first-token.star":    "no-faults",
		courseAnswers + "harden.wrong-last-digit.star":           "no-faults",
		courseAnswers + "harden.wrong-three-digits.star":         "expiry",
		courseAnswers + "harden.wrong-deletes-with-version.star": "operator-write",
		surveyLocks + "constant-token.star":                      "crash",
		truncated:                                                "election",
	} {
		t.Run(row, func(t *testing.T) {
			t.Parallel()
			out := runCheck(t, file, "--clients", "2", "--runs", "1")
			wantMatches(t, out, `\n`+row+` +FAIL`, `\nFAIL: `, `\nNext: .* --tui\n$`)
			if !slices.Contains([]string{"no-faults", "crash"}, row) { // no flag selects the run
				wantMatches(t, out, `\.star --clients=2 --runs=1 --tui\n$`)
			}
		})
	}
}

func TestHardenedQueuesAreProved(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	notes := map[string]string{"queue-hardened-czxid": ""}
	for _, flags := range smallAndDefault(t, " --clients 2 --runs 1") {
		notes[surveyLocks+"hardened.star"+flags] = ""
		notes[surveyLocks+"hardened-herd.star"+flags] = "Note: a release wakes clients that cannot get the lock yet (herd effect)."
		notes[surveyLocks+"sequence-token.star"+flags] = "Note: unlike a czxid, this token fails if the parent znode is created again."
	}
	for args, note := range notes {
		t.Run(args, func(t *testing.T) {
			t.Parallel()
			out := runCheck(t, strings.Fields(args)...)
			uses := `also sequence numbers from 9 and a longer queue\n`
			if strings.Contains(args, "--clients") {
				uses = `also sequence numbers from 9\n`
			}
			wantMatches(t, out, `\nPASS: `, uses)
			printed := regexp.MustCompile(`(?m)^Note: .*`).FindAllString(string(out), -1)
			if got := strings.Join(printed, "\n"); got != note || regexp.MustCompile(`Not proved|INCONCLUSIVE`).Match(out) {
				t.Errorf("want a proof with the note %q, got:\n%s", note, out)
			}
		})
	}
}

func TestFailureWithoutFaultsEndsTheCheck(t *testing.T) {
	t.Parallel()
	args := surveyArgs(surveyLocks + "missed-wakeup.star --clients 2")
	wantMatches(t, runCheck(t, args...), `^Case +Verdict\nno-faults +FAIL.*\n( .*\n)?\nFAIL: .*the faults were not tried`, `\nNot tried: +--crash, `)
	got := checkJSON[surveyReport](t, args...)
	want := strings.Fields("crash lost-request lost-reply lost-connection expiry restart delete partition")
	if len(got.Cases) != 1 || len(got.Extras) != 0 || !slices.Equal(got.NotTried, want) {
		t.Errorf("got %d cases, %d extra ones, and not tried %q", len(got.Cases), len(got.Extras), got.NotTried)
	}
	if all := checkJSON[surveyReport](t, append(args, "--all-faults")...); len(all.Cases) != 11 || len(all.NotTried) != 1 {
		t.Errorf("with --all-faults, got %d cases, and not tried %q", len(all.Cases), all.NotTried)
	}
}

func TestCasesAfterAFailureStopEarly(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	const file = courseAnswers + "harden.wrong-plain-delete.star"
	args := surveyArgs(file + " --rounds 2")
	wantMatches(t, runCheck(t, args...), `(?s)\nlost-request +FAIL.*INCONCLUSIVE +stopped early; --all-faults`)
	for _, row := range checkJSON[surveyReport](t, args...).Cases[3:] {
		if row.States > 21_000 {
			t.Errorf("%s has searched %d states", row.Case, row.States)
		}
	}
}

func TestEveryCaseIsARowOrNotTried(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	cases := strings.Fields(`no-faults crash lost-request lost-reply lost-connection expiry restart delete partition timeout
		second-round operator-write fault-pairs lagging-server new-session`)
	for _, args := range []string{"half-hardened.star --clients 2", "half-hardened.star --rounds 1 --clients 1", "missed-wakeup.star"} {
		out := string(runCheck(t, surveyArgs(surveyLocks+args)...))
		_, rest, _ := strings.Cut(out, "\nNot tried:")
		listed, _, _ := strings.Cut(rest, "\nNext:")
		for _, name := range cases {
			if isRow := strings.Contains(out, "\n"+name+"  "); isRow == strings.Contains(listed, name) {
				t.Errorf("%s: %s must be either a row or not tried:\n%s", args, name, out)
			}
		}
	}
}

func TestReportFitsAScreen(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for _, args := range []string{"queue --runs 1", "herd --runs 1", "redis --runs 1", "queue-hardened-czxid"} {
		lock, _, _ := strings.Cut(args, " ")
		out := string(runCheck(t, strings.Fields(args)...))
		lines := strings.Split(strings.TrimSuffix(out, "\n"), "\n")
		isWide := func(line string) bool { return teatest.Width(line) > 80 && !strings.HasPrefix(line, "Next:") } // it has the test's own path
		if len(lines) > 32 || slices.ContainsFunc(lines, isWide) || strings.Count(out, "Fix:") > 1 || strings.Count(out, " check "+lock) > 1 {
			t.Errorf("%s: want at most 32 lines of 80 columns, one fix and one command, got %d lines:\n%s", lock, len(lines), out)
		}
	}
}

func TestOnlyParticularAssumptionsArePrinted(t *testing.T) {
	t.Parallel()
	args := surveyArgs(surveyLocks + "ttl.star --crash 1 --clients 2")
	if out := string(runCheck(t, args...)); !strings.Contains(out, "extendedTypesEnabled") || strings.Contains(out, "single server") {
		t.Errorf("want the server's setting, and no general assumption, in:\n%s", out)
	}
	wantWords(t, strings.Join(checkJSON[check.Report](t, args...).Assumptions, " "), "extendedTypesEnabled", "single server")
}

func TestProgressNamesTheCase(t *testing.T) {
	t.Parallel()
	c := checkCommand{caseName: "lost-reply"}
	if got, want := c.progressLine(check.Size{States: 1200, Depth: 7}), "lost-reply: 1,200 states, depth 7, 0 MB"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
