package main

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/check"
	"lockstep/internal/repotest/tier"
)

const surveyLocks = "testdata/survey/"

type surveyJSON struct {
	Verdict check.Status
	Cases   []surveyRow
	Extras  []extraRow `json:"extra_cases"`
}

func surveyArgs(line string) []string { return strings.Fields(line + " --runs 1") }

// followCommand runs a printed check, but prints its run instead of opening the player.
func followCommand(t *testing.T, command string) string {
	t.Helper()
	_, args, _ := strings.Cut(strings.TrimSuffix(command, " --tui"), " check ")
	return string(runCheck(t, strings.Fields(args)...))
}

func TestSurveyRetriesAfterATimeout(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for _, file := range []string{"again-early-count.star", "asked-flag.star"} {
		for flags, want := range map[string]check.Status{"": check.Fail, "--again 0": check.Pass} {
			got := checkJSON[surveyJSON](t, surveyArgs(surveyLocks+file+" --clients 2 "+flags)...)
			row := got.Cases[slices.IndexFunc(got.Cases, func(row surveyRow) bool { return row.Case == "timeout" })]
			if row.Verdict != string(want) || (got.Verdict == check.Fail) != (want == check.Fail) {
				t.Fatalf("%s %s: got %s with the timeout %+v, want %s", file, flags, got.Verdict, row, want)
			}
			if want == check.Fail && !strings.HasPrefix(followCommand(t, row.Command), "FAIL") {
				t.Errorf("%s does not fail", row.Command)
			}
		}
	}
}

func TestExtraCasesShowTheirRuns(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for _, test := range []struct {
		args, name, shows string
		fails             bool
	}{
		{surveyLocks + "pair-give-up-no-retry.star --clients 2", "fault-pairs", `(?s)^FAIL.*Counterexample:`, true},
		{surveyLocks + "no-sync.star --clients 2", "lagging-server", `(?s)^FAIL.*Counterexample:.*sync\(\)`, true},
		{"redis-takeover --clients 2", "fault-pairs", `(?s)^FAIL.*Counterexample:`, true},
		{"herd", "new-session", `(?s)^FAIL.*Counterexample:`, true},
		{"redis --clients 2", "fault-pairs", `(?s)^FAIL.*its\s+own\s+lease`, false},
	} {
		got := checkJSON[surveyJSON](t, surveyArgs(test.args)...)
		i := slices.IndexFunc(got.Extras, func(row extraRow) bool { return row.Case == test.name && row.Warning != "" })
		if i < 0 || (got.Extras[i].Verdict == check.Fail) != test.fails || (got.Verdict == check.Fail) != test.fails {
			t.Errorf("%s: want a run for %s that fails the check: %v, got %s with %+v", test.args, test.name, test.fails, got.Verdict, got.Extras)
			continue
		}
		if out := followCommand(t, got.Extras[i].Command); !regexp.MustCompile(test.shows).MatchString(out) {
			t.Errorf("%s does not show the run:\n%s", got.Extras[i].Command, out)
		}
	}
}

// No flags select the clients c1 and c11, and --tui would open an earlier failure.
func TestExtraCaseNamesNoCommandOfAnotherRun(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	got := checkJSON[surveyJSON](t, surveyArgs(surveyLocks+"name-prefix.star --clients 2")...).Extras[0]
	if got.Case != "fault-pairs" || got.Verdict != check.Fail || got.Warning == "" || got.Command != "" {
		t.Errorf("got %+v, want a failure with a description, but no command", got)
	}
}

func TestSurveyEndsWithAVerdictAndANextStep(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for _, test := range []struct {
		args, verdict, next string
		succeeds            bool
	}{
		{"queue", "FAIL", "--lost-reply 1 --tui", false},
		{"queue-hardened-czxid --states 5", "INCONCLUSIVE", "--states 0", false},
		{"queue-hardened-czxid --states 5 --all-faults", "INCONCLUSIVE", "--all-faults --states 0", false},
		{"queue-hardened-czxid", "PASS", "--clients 3", true},
		{"queue-complete", "NEEDS FENCING", "play gc-pause --set fenced=true", true},
		{surveyLocks + "no-sync.star", "FAIL", "--lost-reply 1 --tui", false},
		{surveyLocks + "pair-give-up-no-retry.star", "FAIL", "--again 1 --tui", false},
		{"redis", "NEEDS FENCING", "--again 1 --tui", true},
	} {
		out, err := executeCheck(t, surveyArgs(test.args+" --clients 2 --strict")...)
		ending := regexp.MustCompile(`\n\n` + test.verdict + `: (.*\n)+Next: .*` + test.next + `\n$`)
		if !ending.Match(out) || (err == nil) != test.succeeds {
			t.Errorf("%s: want the ending %s, got %v after\n%s", test.args, ending, err, out)
		}
	}
}

func TestSurveyKeepsItsVerdictIfAnExtraCaseReachesItsLimit(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	out, err := executeCheck(t, surveyArgs("queue-hardened-czxid --clients 2 --states 2000 --strict")...)
	if want := regexp.MustCompile(`(?s)\nfault-pairs +INCONCLUSIVE.*\nPASS: .*fault-pairs`); err != nil || !want.Match(out) {
		t.Errorf("got %v after\n%s", err, out)
	}
}

func TestSurveyPassesTheLockToCopy(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	const name = "queue-hardened-czxid"
	if _, err := executeCheck(t, "nosuch"); err == nil || !strings.Contains(err.Error(), name) {
		t.Errorf("the list of locks lacks %s: %v", name, err)
	}
	out := runCheck(t, name)
	wantMatches(t, out, `\nPASS: `)
	for _, extra := range []string{"fault-pairs", "lagging-server", "new-session", "election"} {
		wantMatches(t, out, `\n`+extra+` +PASS`)
	}
}

func TestSurveyCombinesFaultsInEachMode(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	got := checkJSON[surveyJSON](t, surveyArgs("readwrite --clients 2")...).Extras[0]
	if got.Case != "fault-pairs" || got.Verdict != check.Pass {
		t.Errorf("got %+v, want a pass although two readers never contend", got)
	}
}

func TestSurveyOmitsNeedlessAssumptions(t *testing.T) {
	t.Parallel()
	for name, needless := range map[string]string{"redis": "never stale", "queue": "opens no new session"} {
		if out := string(runCheck(t, surveyArgs(name+" --clients 1")...)); strings.Contains(out, needless) {
			t.Errorf("%s: want no %q in\n%s", name, needless, out)
		}
	}
}

func TestNeedsFencingSaysWhatToDo(t *testing.T) {
	t.Parallel()
	out := string(runCheck(t, "queue", "--expiry", "1", "--clients", "2", "--runs", "1"))
	if !strings.Contains(out, "my.fence") || !strings.HasSuffix(out, " play gc-pause --set fenced=true\n") {
		t.Errorf("want my.fence and the lesson in\n%s", out)
	}
	out = string(runCheck(t, "queue-hardened-czxid", "--new-session", "--clients", "2", "--runs", "1"))
	_, next, _ := strings.Cut(out, "\nNext:")
	if !strings.HasSuffix(next, " --writes\n") || !strings.HasPrefix(followCommand(t, next), "PASS") {
		t.Errorf("want a command that passes with --writes in\n%s", out)
	}
}

func TestSurveyUsesTheSmallerTimeout(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for given, want := range map[string]string{"500ms": "--give-up 500ms ", "3s": "--give-up 1s "} {
		got := checkJSON[surveyJSON](t, surveyArgs(surveyLocks+"again-early-count.star --clients 2 --states 500 --give-up "+given)...)
		failsOnTimeout := func(row surveyRow) bool {
			return row.Case == "timeout" && strings.Contains(row.Command, want) && strings.Count(row.Command, "--give-up") == 1
		}
		if got.Verdict != check.Fail || !slices.ContainsFunc(got.Cases, failsOnTimeout) {
			t.Errorf("%s: want a failure with only %q, got %+v", given, want, got)
		}
	}
}

func TestSurveyCombinesFaultsWithAShortTimeout(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	got := checkJSON[surveyJSON](t, surveyArgs(surveyLocks+"pair-give-up-no-retry.star --clients 2 --give-up 500ms")...).Extras[0]
	if !strings.Contains(got.Bounds, "timeout") {
		t.Errorf("want a timeout among the faults, got %+v", got)
	}
}

func TestSurveyDropsAnUnsupportedRetry(t *testing.T) {
	t.Parallel()
	out := runCheck(t, surveyArgs("../../internal/check/testdata/exercises/given-up.inconclusive-stop.star --clients 2 --rounds 1")...)
	if !regexp.MustCompile(`(?s)\ntimeout +PASS.*\nRetry:.*stop\(\)`).Match(out) {
		t.Errorf("want a pass, and the reason for no retry, in\n%s", out)
	}
}

func TestSurveyRowsNameWhatGrows(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	out := runCheck(t, surveyArgs("../../internal/check/testdata/piles/spare-places.star --clients 2 --rounds 1")...)
	if !regexp.MustCompile(`\nno-faults +INCONCLUSIVE.*\n.*/lock/q-N(.*\n)+crash +INCONCLUSIVE +as for no-faults`).Match(out) {
		t.Errorf("want the znodes in the row, got\n%s", out)
	}
}
