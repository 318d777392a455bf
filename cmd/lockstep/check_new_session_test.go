package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"lockstep/internal/analysis/cause"
	"lockstep/internal/check"
	"lockstep/internal/repotest/tier"
)

func TestNewSessionVerdicts(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for _, test := range []struct {
		args    string
		verdict check.Status
		kind    cause.Kind
		code    string // a part of the faulty line
	}{
		{"herd", check.Fail, cause.LateDelete, "delete("},
		{"new-session-release.star", check.Fail, cause.LateDelete, "delete("},
		{"check-without-retry.star", check.Fail, cause.LateDelete, "delete("},
		{"listener-skips-release.star", check.Fail, cause.LateDelete, "delete("},
		{"checks-state.star", check.Fail, cause.LateDelete, "retry(delete"},
		{"deletes-head.star", check.Fail, cause.DeletesInRelease, "delete(name)"},
		{"new-session-waiter.star", check.Fail, cause.ExpiredWaiter, "ahead"},
		{"new-session-graded-guarded.star", check.Fail, cause.ExpiredWaiter, "ahead"},
		{"paused-waiter.star", check.Fail, cause.ExpiredWaiter, "ahead"},
		{"semaphore-counts-ahead.star", check.Fail, cause.ExpiredWaiter, "if len("},
		{"late-token.star --writes", check.Fail, cause.ExpiredWaiter, "my.fence ="},
		{"polls-forever.star", check.Fail, cause.UnhandledExpiry, "while sorted("},
		{"waits-forever.star", check.Fail, cause.UnhandledExpiry, "if names"},
		{"reads-missing-znode.star", check.Fail, cause.UnhandledExpiry, "exists("},
		{"go-zookeeper", check.Fail, cause.ExpiredWaiter, "if at == 0"},
		{"multi", check.Fail, cause.ExpiredPart, "create("},
		{"queue", check.FencingNeeded, "", ""},
		{"queue --expiry 2 --clients 2 --again 1", check.FencingNeeded, "", ""},
		{"queue-hardened-czxid", check.FencingNeeded, "", ""},
		{"semaphore", check.FencingNeeded, "", ""},
		{"close-to-release.star", check.FencingNeeded, "", ""},
		{"one-znode.star", check.FencingNeeded, "", ""},
		{"requeues.star", check.FencingNeeded, "", ""},
		{"compares-sessions.star", check.FencingNeeded, "", ""},
		{"listener-stops-waiter.star", check.FencingNeeded, "", ""},
		{"listener-closes.star", check.FencingNeeded, "", ""},
		{"requeues.star --writes --clients 2", check.Pass, "", ""},
		{"one-znode.star --writes --clients 2 --expiry 1 --lost-connection 1", check.Pass, "", ""},
	} {
		t.Run(test.args, func(t *testing.T) {
			t.Parallel()
			args := strings.Fields(test.args + " --new-session --runs 5")
			if filepath.Ext(args[0]) == ".star" {
				args[0] = filepath.Join("testdata/new-session", args[0])
			}
			got := checkJSON[check.Report](t, args...)
			if got.Verdict != string(test.verdict) || (got.Cause != nil) != (test.kind != "") {
				t.Fatalf("got %s (%s) with the cause %+v, want %s", got.Verdict, got.Found, got.Cause, test.verdict)
			}
			if c := got.Cause; c != nil && (c.Kind != test.kind || !strings.Contains(c.Code, test.code) || c.Fix == "") {
				t.Errorf("got %+v, want %s at %q, with a fix", c, test.kind, test.code)
			}
		})
	}
}

func TestNewSessionIsOfferedAfterAnExpiry(t *testing.T) {
	t.Parallel()
	for args, want := range map[string]string{
		"herd --expiry 1":    " check herd --clients=2 --expiry=1 --runs=1 --new-session\n",
		"herd --crash 1":     "",
		"herd --new-session": "",
		"redis --expiry 1":   "",
	} {
		got := string(runCheck(t, strings.Fields(args+" --clients 2 --runs 1")...))
		if !strings.Contains(got, want) || strings.Contains(got, "--new-session") != (want != "") {
			t.Errorf("%s: want the offer %q in\n%s", args, want, got)
		}
	}
}

func TestNewSessionAppliesToAllFaults(t *testing.T) {
	t.Parallel()
	got := checkJSON[struct{ Cases []surveyRow }](t, "herd", "--all-faults", "--new-session", "--runs", "1")
	for _, row := range got.Cases {
		if row.Case == "expiry" && row.Verdict == string(check.Fail) && strings.Contains(row.Command, "--new-session") {
			return
		}
	}
	t.Errorf("want the expiry to fail, with a command that repeats it; got %+v", got.Cases)
}

// The saved scenario has the option, so its clients continue after an expiry.
func TestNewSessionCounterexampleIsSaved(t *testing.T) {
	t.Parallel()
	file := filepath.Join(t.TempDir(), "bug.yaml")
	runCheck(t, "herd", "--new-session", "--save", file)
	if got := checkJSON[check.Report](t, file, "--expiry", "1"); got.Cause == nil || got.Cause.Kind != cause.LateDelete {
		t.Errorf("got %+v, want a late delete", got)
	}
}

func TestNewSessionNeedsAZooKeeperRecipe(t *testing.T) {
	t.Parallel()
	for args, want := range map[string]string{
		"redis":                    "--new-session does not apply to redis",
		"redlock":                  "--new-session does not apply to redlock",
		"table --all-faults":       "--new-session does not apply to table",
		"-- python3 lock.py":       "--new-session applies only to recipes and scenarios",
		"--exercise harden a.star": "--new-session",
	} {
		if _, err := executeCheck(t, strings.Fields("--new-session "+args)...); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", args, err, want)
		}
	}
}

func TestManualsEpochLockSurvivesANewSession(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	page, err := os.ReadFile("../../docs/recipes-zookeeper.md")
	if err != nil {
		t.Fatal(err)
	}
	_, code, _ := strings.Cut(string(page), "`epoch.star`:\n\n```python\n")
	code, _, _ = strings.Cut(code, "```")
	c := fixCase{Flags: "--new-session", Verdict: check.FencingNeeded}
	if found, passes := c.judge(t, code); !passes {
		t.Errorf("the lock fails, with the cause %+v", found)
	}
}
