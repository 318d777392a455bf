package main

import (
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/check"
	"lockstep/internal/repotest/tier"
	"lockstep/scenarios"
)

// This file tests the check without a fault flag.

func TestDefaultCheckNamesTheBug(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for lock, test := range map[string]struct{ row, says string }{
		surveyLocks + "recheck-once.star":               {"crash FAIL more clients hold the lock", "its acquire returned although c1's lock-0 still existed"},
		surveyLocks + "no-sync-fenced.star --clients 2": {"lagging-server FAIL a client waits forever", "Call sync()"},
		surveyLocks + "missed-wakeup.star":              {"no-faults FAIL a missed wakeup", "had already been deleted, but waited for it anyway"},
		"redisson-late --clients 2":                     {"no-faults FAIL a missed wakeup", "only a timer wakes"},
		"herd":                                          {"new-session FAIL more clients hold the lock", "cannot rule out this race, but a queue can"},
	} {
		t.Run(lock, func(t *testing.T) {
			t.Parallel()
			out, err := executeCheck(t, surveyArgs(lock)...)
			if exit, ok := errors.AsType[*exitError](err); !ok || exit.code != exitCheckFailed {
				t.Errorf("got %v, want the status of a failure", err)
			}
			wantWords(t, strings.Join(strings.Fields(string(out)), " "), test.row, test.says)
			_, next, _ := strings.Cut(string(out), "\nNext:")
			summary := strings.SplitN(test.row, "FAIL ", 2)[1]
			if followed := followCommand(t, strings.TrimSpace(next)); lock != "herd" && !strings.HasPrefix(followed, "FAIL: "+summary) {
				t.Errorf("%s gives another verdict:\n%s", next, followed)
			}
		})
	}
}

func TestOneCrashIsOneCrash(t *testing.T) {
	t.Parallel()
	for _, flags := range []string{"--crash 1", "--crash 1 --clients 4"} {
		if got := checkJSON[check.Report](t, surveyArgs(surveyLocks+"recheck-once.star "+flags)...); got.Verdict != string(check.Pass) {
			t.Errorf("%s: got %s: %s", flags, got.Verdict, got.Found)
		}
	}
}

func TestSoundLockWithoutTokensHasNoBug(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for _, lock := range []string{"queue-marked --clients 2", "redisson --clients 2"} {
		out, err := executeCheck(t, surveyArgs(lock)...)
		if err != nil || !strings.Contains(string(out), "\nNEEDS FENCING: no bug was found, but") || strings.Contains(string(out), "wakeup") {
			t.Errorf("%s: got %v after\n%s", lock, err, out)
		}
	}
}

func TestDefaultJSONDescribesTheDecidingCase(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for _, test := range []struct {
		lock    string
		verdict check.Status
		fault   string
	}{
		{"queue", check.Fail, "lost-reply"},
		{"queue-marked", check.FencingNeeded, "expiry"},
		{"queue-hardened-czxid", check.Pass, "crash"},
		{surveyLocks + "no-sync-fenced.star", check.Fail, "lost-connection"},
		{surveyLocks + "missed-wakeup.star", check.Fail, ""},
	} {
		got := checkJSON[surveyReport](t, surveyArgs(test.lock+" --clients 2")...)
		for fault, n := range got.Faults {
			if (n > 0) != (fault == test.fault) {
				t.Errorf("%s: got the faults %v, want only %q", test.lock, got.Faults, test.fault)
			}
		}
		triesAll := len(got.Cases) == 11 && slices.Equal(got.NotTried, []string{"partition"})
		if got.Verdict != string(test.verdict) || triesAll != (test.fault != "") {
			t.Errorf("%s: got %s with %d cases, and not tried %q", test.lock, got.Verdict, len(got.Cases), got.NotTried)
		}
		if test.verdict != check.Fail && !strings.Contains(strings.Join(got.AlsoTried, "\n"), "a second round") {
			t.Errorf("%s: the uses of the case without faults are missing from %q", test.lock, got.AlsoTried)
		}
	}
}

func TestSavePrefersTwoHolders(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for lock, want := range map[string]string{
		"herd":                     "more clients hold the lock", // although an earlier case has failed
		"queue --clients 2":        "a client waits forever",     // although a later case needs fencing
		"queue-marked --clients 2": "a client that lost its znode",
		surveyLocks + "no-sync-fenced.star --clients 2": "a client waits forever",
	} {
		file := filepath.Join(t.TempDir(), "bug.yaml")
		runCheck(t, append(surveyArgs(lock), "--save", file)...)
		saved, err := os.ReadFile(file)
		if err != nil || !strings.Contains(string(saved), want) {
			t.Errorf("%s: want %q, got %v in\n%s", lock, want, err, saved)
		}
		if _, err := scenarios.Find(file); err != nil {
			t.Errorf("%s: %v", lock, err)
		}
	}
}

// Like redis, this lock stalls behind its own lease after a lost reply and a timeout. A longer run with both has two holders.
func TestStallHidesNoViolation(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	const recipe = `
service = "redis"
load("redis.star", "UNLOCK", "release")

def start(my):
    my.lost, my.gave_up = False, False

def acquire(my):
    my.token = unique()
    while True:
        my.over = deadline(my.lease)
        taken = attempt(set, my.lock, my.token, nx = True, px = my.lease)
        if taken or my.lost and my.gave_up:
            return
        my.lost = my.lost or taken == LOST
        pause(200)

def give_up(my):
    my.gave_up = True
    surely(eval, UNLOCK, [my.lock], [my.token], until = my.over)
`
	got := checkJSON[surveyReport](t, surveyArgs(new(fixCase).save(t, recipe)+" --clients 2")...)
	if got.Verdict != string(check.Fail) || got.Property != "exclusion" || got.Extras[0].Verdict != check.Fail {
		t.Errorf("want two holders in an extra case, got %s (%s) with %+v", got.Verdict, got.Found, got.Extras)
	}
	if out := followCommand(t, got.Extras[0].Command); !strings.Contains(out, "FAIL") || !strings.Contains(out, "2 clients now think") {
		t.Errorf("%s does not show two holders:\n%s", got.Extras[0].Command, out)
	}
}

func TestOnlySomeCasesUseManyClients(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for flags, others := range map[string]int{"": 3, "--all-faults": 4} {
		args := surveyArgs("queue-marked --clients 4 " + flags)
		for _, row := range checkJSON[surveyReport](t, args...).Cases {
			want := others
			if row.Case == "no-faults" || row.Case == "crash" {
				want = 4
			}
			if len(row.Processes) != want {
				t.Errorf("%q: %s has %d clients, want %d", flags, row.Case, len(row.Processes), want)
			}
			if row.Command != "" && strings.Contains(row.Command, "--clients 3") != (want == 3) {
				t.Errorf("%q: %s has the command %s", flags, row.Case, row.Command)
			}
		}
		saysSo := regexp.MustCompile(`\nrestart +PASS +with 3 clients\n`).Match(runCheck(t, args...))
		if saysSo != (others == 3) {
			t.Errorf("%q: the row names its clients: %v", flags, saysSo)
		}
	}
}

func TestUnsupportedFeatureIsNoVerdict(t *testing.T) {
	t.Parallel()
	source, err := os.ReadFile(surveyLocks + "unsupported.star")
	if err != nil {
		t.Fatal(err)
	}
	const afterAFault = `
service = "redis"
load("redis.star", "give_up", "release", take = "acquire")
def acquire(my):
    if attempt(get, "settings") == LOST:
        eval("return cjson.encode({})", [], [])
    take(my)
`
	for _, test := range []struct {
		name, recipe, flags string
		isRefused           bool
	}{
		{"every case", string(source), "", true},
		{"one case", string(source), "--crash 1", true},
		{"only random runs", string(source), "--clock-jump 1", true},
		{"some cases", afterAFault, "--clients 1", false},
	} {
		out, err := executeCheck(t, surveyArgs(new(fixCase).save(t, test.recipe)+" --format json "+test.flags)...)
		isRefused := err != nil && strings.Contains(err.Error(), "does not support")
		var report check.Report
		if json.Unmarshal(out, &report) != nil || report.Verdict != string(check.Inconclusive) || isRefused != test.isRefused {
			t.Errorf("%s: got %v after\n%s", test.name, err, out)
		}
	}
}

// BenchmarkDefaultCheck reports how many times as long the default check takes as the check of one crash.
func BenchmarkDefaultCheck(b *testing.B) {
	for _, lock := range []string{"queue-hardened-czxid", "queue-marked --clients 8", "redisson", "redlock", surveyLocks + "missed-wakeup.star"} {
		b.Run(lock, func(b *testing.B) {
			args := strings.Fields("check " + lock)
			var all, oneCrash float64
			for b.Loop() {
				all += measureCommand(b, args...).Seconds()
				oneCrash += measureCommand(b, orOneCrash(args...)...).Seconds()
			}
			b.ReportMetric(all/oneCrash, "default/crash")
		})
	}
}
