package main

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/analysis/cause"
	"lockstep/internal/check"
	"lockstep/internal/repotest/tier"
)

// This file tests that a report claims no more than its runs have shown.

const unexplainedLocks = "testdata/unexplained/"

// checkWords returns the output of a check on one line.
func checkWords(t *testing.T, args string) string {
	t.Helper()
	return strings.Join(strings.Fields(string(runCheck(t, orOneCrash(strings.Fields(args+" --runs 2")...)...))), " ")
}

func wantWords(t *testing.T, text string, wants ...string) {
	t.Helper()
	for _, want := range wants {
		if !strings.Contains(text, want) {
			t.Errorf("want %q in\n%s", want, text)
		}
	}
}

func TestSurveyNamesWhatItDidNotTry(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for lock, fault := range map[string]string{"queue-hardened-czxid": "partition", "redis": "clock-jump"} {
		args := lock + " --all-faults --clients 2"
		text := checkWords(t, args)
		wantWords(t, text, "Not tried: --"+fault)
		if strings.Contains(text, "no single fault") {
			t.Errorf("%s claims too much:\n%s", lock, text)
		}
		report := checkJSON[struct {
			NotTried []string `json:"faults_not_tried"`
		}](t, strings.Fields(args+" --runs 2")...)
		if !slices.Equal(report.NotTried, []string{fault}) {
			t.Errorf("%s: the JSON has not tried %q, want %s", lock, report.NotTried, fault)
		}
	}
}

// Only ZooKeeper has a flag for partitions.
func TestOtherServicesAssumeNoPartition(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	const assumption = "The network is never partitioned."
	for args, assumes := range map[string]bool{
		"redis": true, "redis --all-faults": true, "redlock": true, "table --crash 0": true, "queue": false,
	} {
		if text := checkWords(t, args+" --clients 2"); strings.Contains(text, assumption) != assumes {
			t.Errorf("%s: want %q: %v, got\n%s", args, assumption, assumes, text)
		}
	}
}

func TestFailureNamesWhatItDidNotTry(t *testing.T) {
	t.Parallel()
	wantWords(t, checkWords(t, "queue-unchecked"), "FAIL", "Not tried: --lost-request,")
}

func TestAdviceEndsAfterFullPass(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	f := &adviceFollower{T: t, done: map[string]printedCheck{}}
	last := f.next(f.run(strings.Fields("queue-hardened-czxid --all-faults --clients 2 --runs 2")))
	text := strings.Join(strings.Fields(last.text), " ")
	wantWords(t, text, "3 clients", "PASS: none of the cases above", "This is the last check", "optional, and much slower")
	if strings.Contains(text, "Next:") {
		t.Errorf("the advice goes on:\n%s", last.text)
	}
}

func TestOnlyUnavoidableOverlapIsCalledSo(t *testing.T) {
	t.Parallel()
	const claim = "No lock can prevent this"
	source, err := os.ReadFile(unexplainedLocks + "renewal-stops.star")
	if err != nil {
		t.Fatal(err)
	}
	repaired := new(fixCase).save(t, strings.Replace(string(source), "STOP = True", "STOP = False", 1))
	wantWords(t, checkWords(t, repaired+" --clients 2 --lost-request 1 --hold 30s"), "PASS")
	for args, isUnavoidable := range map[string]bool{
		unexplainedLocks + "renewal-stops.star --lost-request 1 --hold 30s": false,

		"redis --hold 11s":   false,
		"redis --takeover 1": false,
		"redis --expiry 1":   true,
		"queue --expiry 1":   true,
	} {
		text := checkWords(t, args+" --clients 2")
		if !strings.HasPrefix(text, "NEEDS FENCING") || strings.Contains(text, claim) != isUnavoidable {
			t.Errorf("%s: want NEEDS FENCING, with %q: %v, got\n%s", args, claim, isUnavoidable, text)
		}
	}
}

func TestAdviceToFenceWarnsOfRedisCounter(t *testing.T) {
	t.Parallel()
	const warning = "A failover can still roll that counter back"
	wantWords(t, checkWords(t, unexplainedLocks+"redis-owner.star --clients 2 --expiry 1"), "my.fence", warning)
	wantWords(t, checkWords(t, unexplainedLocks+"redis-owner-fenced.star --takeover 1 --writes"), "FAIL", "c1 → account write 150 with token 1",
		"c2 → account write 120 with token 1")
	if text := checkWords(t, "queue --clients 2 --expiry 1"); strings.Contains(text, warning) {
		t.Errorf("a ZooKeeper lock is warned of Redis:\n%s", text)
	}
}

func TestOneZnodeIsRuledOutBeforeOtherFixes(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	const hint = "cannot rule out this race, but a queue can"
	_, fix, _ := strings.Cut(checkWords(t, unexplainedLocks+"one-znode.star --all-faults"), "Fix:")
	if !strings.Contains(fix, hint) || strings.Contains(fix, "Fix:") {
		t.Errorf("want a queue as the only fix, got\n%s", fix)
	}
	if text := checkWords(t, "queue-unchecked --all-faults"); strings.Contains(text, hint) {
		t.Errorf("a queue gets the hint:\n%s", text)
	}
}

func TestRandomFailoversStateTheirLimit(t *testing.T) {
	t.Parallel()
	wantWords(t, checkWords(t, "redis-wait --takeover 1"), "INCONCLUSIVE", "A failover crashes only the master.")
}

func TestUnknownCauseShowsLastLines(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	type line struct {
		did  cause.Activity
		code string
	}
	for args, want := range map[string]line{
		unexplainedLocks + "owner-by-name.star --restart 1":                             {cause.LastRequest, "watch_children()"},
		unexplainedLocks + "semaphore-no-give-up.star --crash 0 --give-up 1s --again 1": {cause.LeftZnode, `create("export-"`},
		unexplainedLocks + "redis-owner-fenced.star --takeover 1 --writes":              {cause.LastRequest, "retry(eval, TAKE"},
		unexplainedLocks + "renewal-stops.star --lost-request 1 --hold 30s":             {cause.LastRequest, "eval, EXTEND"},

		"table --crash 1": {cause.LastRequest, "sql"},
		"../../internal/check/testdata/verdicts/10-in-order.star --clients 2": {cause.LastRequest, "attempt(set,"}, // in a file that it loads
	} {
		report := checkJSON[check.Report](t, orOneCrash(strings.Fields(args+" --runs 2")...)...)
		matches := func(w cause.ExecutedLine) bool { return w.Did == want.did && strings.Contains(w.Code, want.code) }
		if report.Cause != nil || !slices.ContainsFunc(report.LastLines, matches) {
			t.Errorf("%s: want no cause and %v, got %+v and %+v", args, want, report.Cause, report.LastLines)
		}
		wantWords(t, checkWords(t, args), "Cause: Not known.", want.code)
	}
}

func TestLastLinesShowWhoTookAHoldersLock(t *testing.T) {
	t.Parallel()
	for args, want := range map[string]struct {
		did        cause.Activity
		code, text string
	}{
		"redis-naive --expiry 1":                        {cause.Deleted, "delete(my.lock)", "c1 deleted what c2 had written"},
		unexplainedLocks + "late-reset.yaml --expiry 1": {cause.Overwrote, "set(my.lock, 0)", "c1 overwrote what c2 had written"},
	} {
		lines := checkJSON[check.Report](t, strings.Fields(args)...).LastLines
		if len(lines) != 3 { // c3 has incremented the counter, as every acquire does, and gets no second line for that
			t.Fatalf("%s: got %+v, want one line for each client", args, lines)
		}
		if got := lines[0]; got.Client != "c1" || got.Other != "c2" || got.Did != want.did || !strings.Contains(got.Code, want.code) {
			t.Errorf("%s: got %+v, want %v", args, got, want)
		}
		wantWords(t, checkWords(t, args), want.text, want.code)
	}
}

func TestLastLinesBlameOnlyTheRequestThatTookTheLock(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for args, want := range map[string][]string{
		"counter-reset.star --expiry 1":       {"c1 overwrote c2: set(my.lock, 0)"},
		"counter-deleted.star --expiry 1":     {"c1 deleted c2: delete(my.lock)"},
		"counter-short-lease.star --expiry 1": {"c3 deleted c1: delete(my.lock)"},
		"release-by-ttl.star --expiry 1":      {"c1 shortened c2: pexpire(my.lock, 1)"},
		"release-by-update.star --expiry 1":   {`c1 shortened c2: sql("UPDATE locks SET ends = 0 WHERE name = ?", my.lock)`},
		"read-back.star":                      {`c2 overwrote c1: set("state", my.name)`},
		"other-key.star --expiry 1":           {`c1 deleted c2: delete("k")`},
		"last-seen.star":                      nil,
	} {
		report := checkJSON[check.Report](t, orOneCrash(strings.Fields(unexplainedLocks+args)...)...)
		var got []string
		for _, w := range report.LastLines {
			if w.Other != "" {
				got = append(got, fmt.Sprintf("%s %s %s: %s", w.Client, w.Did, w.Other, w.Code))
			}
		}
		if len(report.LastLines) == 0 || !slices.Equal(got, want) {
			t.Errorf("%s: got %+v, want the intrusions %q", args, report.LastLines, want)
		}
	}
}

func TestUpdateOfALeaseIsNoDeletion(t *testing.T) {
	t.Parallel()
	text := checkWords(t, unexplainedLocks+"release-by-update.star --expiry 1")
	wantWords(t, text, "c1 shortened c2's lease:")
	if strings.Contains(text, "deleted") {
		t.Errorf("no client has deleted a row:\n%s", text)
	}
}

// recipeLine matches a line of a recipe.
var recipeLine = regexp.MustCompile(`\.star:\d+`)

// checkShowsCauseOrLine checks the law that the report of a failing lock has a cause, or a line of the recipe.
func checkShowsCauseOrLine(t *testing.T, c printedCheck) {
	t.Helper()
	if !strings.Contains("\n"+c.text, "\nFAIL:") {
		return
	}
	_, ending, ok := strings.Cut(c.text, "\nCounterexample:")
	if !ok {
		_, ending, _ = strings.Cut(c.text, "\nFAIL:")
	}
	hasCause := strings.Contains(ending, "\nCause:") && !strings.Contains(ending, "Not known.")
	if !hasCause && !recipeLine.MatchString(ending) {
		t.Errorf("%v fails with neither a cause nor a line:\n%s", c, c.text)
	}
}
