package main

import (
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"lockstep/internal/analysis/cause"
	"lockstep/internal/check"
	"lockstep/internal/repotest/tier"
)

const causesDir = "testdata/causes"

// kindOfSample gives the cause of each lock in EXPECTED.tsv, which describes it only in prose.
var kindOfSample = map[string]cause.Kind{
	"sorted-guid.star":          cause.SortedByName,
	"no-recheck.star":           cause.NoRecheck,
	"token-from-ctime.star":     cause.SharedToken,
	"cached-list.star":          cause.WaitsForDeleted,
	"name-as-mark.star":         cause.FormerSession,
	"give-up-deletes.star":      cause.DeletesInGiveUp,
	"exists-then-create.star":   cause.CheckThenCreate,
	"plain-release.star":        cause.LostCleanup,
	"steals.star":               cause.DeletesInAcquire,
	"held-flag.star":            cause.StaleState,
	"timeout-leaves-znode.star": cause.NoCleanup,

	"missed-event-then-timeout.star": cause.LateChildWatch,
	"fix-retry-after.star":           cause.RepeatedDelete,
	"sem-no-recheck.star":            cause.NoRecheck,
	"sem-persistent-queue.star":      cause.Persistent,
	"sem-stale-slot.star":            cause.StaleState,
}

func TestCausesOfSamples(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	table, err := os.ReadFile(filepath.Join(causesDir, "EXPECTED.tsv"))
	if err != nil {
		t.Fatal(err)
	}
	rows := strings.Split(strings.TrimSpace(string(table)), "\n")[1:]
	if len(rows) != len(kindOfSample) {
		t.Errorf("the table has %d rows, want %d", len(rows), len(kindOfSample))
	}
	for _, row := range rows {
		fields := strings.Split(row, "\t")
		args, lines, lesson := strings.Fields(fields[0]), strings.Split(fields[1], ","), fields[2]
		t.Run(args[0], func(t *testing.T) {
			t.Parallel()
			want := kindOfSample[args[0]]
			args[0] = filepath.Join(causesDir, args[0])
			got := checkJSON[check.Report](t, args...).Cause
			if got == nil {
				t.Fatal("the report has no cause")
			}
			if got.Kind != want || !slices.Contains(lines, strconv.Itoa(got.Line)) || lesson != "-" && got.Lesson != lesson {
				t.Errorf("got %+v, want %s at line %s, with the lesson %s", got, want, fields[1], lesson)
			}
		})
	}
}

func TestReportEndsWithTheCause(t *testing.T) {
	t.Parallel()
	got := string(runCheck(t, filepath.Join(causesDir, "timeout-leaves-znode.star"), "--crash", "1"))
	want := `its acquire times out.

Cause:  c2 gave up and left _c_c2#1-lock-1 behind. Its session is still open, so
        the znode blocks the other clients.
        timeout-leaves-znode.star:11    fail("timeout")
Fix:    Add give_up, which runs whenever acquire fails:
          def give_up(my):
              if my.node:
                  surely(delete, my.node)
Lesson: ` + invocation() + ` play given-up
`
	if !strings.Contains(got, want) {
		t.Errorf("got\n%s\nwant it to contain\n%s", got, want)
	}
}

func TestExerciseDoesNotGiveTheFixAway(t *testing.T) {
	t.Parallel()
	args := []string{"--exercise", "own-lock", filepath.Join(causesDir, "no-recheck.star")}
	text := string(runCheck(t, args...))
	if !strings.Contains(text, "was still ahead") || !strings.Contains(text, "no-recheck.star:24: “wait(w)”") {
		t.Errorf("the grade lacks the cause or the line:\n%s", text)
	}
	if strings.Contains(text, cause.NoRecheck.Fix()) || strings.Contains(text, cause.NoRecheck.Lesson()) {
		t.Errorf("the grade has the fix or the lesson:\n%s", text)
	}
	got := checkJSON[struct{ Answers []grade }](t, args...).Answers[0].Cause
	if got == nil || got.Line != 24 || got.Fix != "" || got.Lesson != "" {
		t.Errorf("got %+v, want line 24 without a fix or a lesson", got)
	}
}

func TestSymptomsWithoutACause(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	const cases = "../../internal/check/testdata/cases/"
	for _, args := range []string{
		"queue --expiry 1",
		"queue --delete 1",
		"herd --delete 1",
		"redis-naive",
		cases + "livelock-wait-timeout.star --clients 2", // the cycle ends just after a client has created its znode
		cases + "every-waiter-fails.star",                // a waiter reads its own znode, but does not wait for it

		causesDir + "/swept-container.star --rounds 2",        // the name of the parent is right
		causesDir + "/version-read-late.star",                 // it already passes a version
		causesDir + "/rw-no-share.star",                       // only its settings are missing
		causesDir + "/rw-one-prefix.star",                     // the reader is right to pass what looks like another reader
		causesDir + "/rw-mode-switch.yaml",                    // likewise
		causesDir + "/downgrade-declared.yaml",                // it is right to delete the znode for writing
		causesDir + "/upgrade.yaml",                           // a count of holds would admit a writer among readers
		causesDir + "/sem-counter.star --clients 3 --crash 0", // it is right to delete its guard
		causesDir + "/ticket.star",                            // it is right not to wait once its number is served
		causesDir + "/ticket-polling.star",                    // it is right to ignore who has created the counter
		causesDir + "/ticket-off-by-one.star",                 // it is right to watch the counter that it has created
		causesDir + "/ticket-first-enters.star",               // a holder needs no znode of its own
		causesDir + "/ticket-first-skips-poll.star",           // likewise
		causesDir + "/ticket-counts-children.star",            // likewise
	} {
		report := checkJSON[check.Report](t, orOneCrash(strings.Fields(args)...)...)
		if report.Found == "" || report.Cause != nil {
			t.Errorf("%s: found %q with the cause %+v, want a symptom alone", args, report.Found, report.Cause)
		}
	}
}

func TestDataThatDecidesNothingHidesNoCause(t *testing.T) {
	t.Parallel()
	got := checkJSON[check.Report](t, filepath.Join(causesDir, "persistent-with-note.star")).Cause
	if got == nil || got.Kind != cause.CheckThenCreate {
		t.Errorf("got %+v, want %s", got, cause.CheckThenCreate)
	}
}

// The senior client repeats its create in each lap and ignores NodeExists, but waits only for the other client.
func TestRepeatedCreateIsNoWait(t *testing.T) {
	t.Parallel()
	report := checkJSON[check.Report](t, filepath.Join(causesDir, "senior-waits-untimed.star"), "--clients", "2", "--crash", "1")
	if report.Cause != nil {
		t.Errorf("got the cause %+v, want none", report.Cause)
	}
}
