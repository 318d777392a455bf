package main

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/goccy/go-yaml"

	"lockstep/check"
	"lockstep/internal/cause"
	"lockstep/internal/repotest/tier"
	"lockstep/scenarios"
)

const causesDir = "testdata/causes"

// executeCheck returns the standard output and the error of "lockstep check".
func executeCheck(t *testing.T, args ...string) ([]byte, error) {
	var out bytes.Buffer
	cmd := newCheckCmd()
	cmd.SetArgs(args)
	cmd.SetOut(&out)
	cmd.SetErr(io.Discard)
	cmd.SilenceUsage = true
	err := cmd.ExecuteContext(t.Context())
	return out.Bytes(), err
}

// runCheck returns the standard output of "lockstep check". A failed check is no error.
func runCheck(t *testing.T, args ...string) []byte {
	t.Helper()
	out, err := executeCheck(t, args...)
	if err != nil && len(out) == 0 {
		t.Fatalf("check %s: %v", strings.Join(args, " "), err)
	}
	return out
}

func checkJSON[T any](t *testing.T, args ...string) (result T) {
	t.Helper()
	if err := json.Unmarshal(runCheck(t, append(args, "--format", "json")...), &result); err != nil {
		t.Fatal(err)
	}
	return result
}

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
}

func TestCausesOfSamples(t *testing.T) {
	tier.Slow(t)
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

// A fixCase is an entry of FIXES.yaml.
type fixCase struct {
	Kind        cause.Kind
	Lock        string
	Edits, Both []string
	Flags, Line string
	Exercise    string
	Job, World  string
	Verdict     check.Status
}

func readFixCases(t *testing.T) (locks map[string]string, cases []fixCase) {
	file, err := os.Open(filepath.Join(causesDir, "FIXES.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	var all struct {
		Locks map[string]string
		Cases []fixCase
	}
	if err := yaml.NewDecoder(file, yaml.Strict()).Decode(&all); err != nil {
		t.Fatal(err)
	}
	return all.Locks, all.Cases
}

func applyEdits(t *testing.T, text string, edits []string) string {
	t.Helper()
	for pair := range slices.Chunk(edits, 2) {
		if n := strings.Count(text, pair[0]); n != 1 {
			t.Fatalf("%q occurs %d times in\n%s", pair[0], n, text)
		}
		text = strings.Replace(text, pair[0], pair[1], 1)
	}
	return text
}

// judge checks a lock as the case specifies. It returns the cause, and whether the lock has no bug.
func (c *fixCase) judge(t *testing.T, recipe string) (found *cause.Report, passes bool) {
	t.Helper()
	dir := t.TempDir()
	write := func(name, text string) string {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
		return filepath.Join(dir, name)
	}
	file := write("mine.star", recipe)
	if c.Exercise != "" {
		grade := checkJSON[struct{ Answers []grade }](t, "--exercise", c.Exercise, file).Answers[0]
		return grade.Cause, grade.Grade == "right"
	}
	if c.Job != "" || c.World != "" {
		scenario := "title: T\nprocesses: 2\nlock: mine.star\nscript: [start: all]\n"
		for _, entry := range [][2]string{{"job", c.Job}, {"world", c.World}} {
			if entry[1] != "" {
				scenario += fmt.Sprintf("%s: %s\n", entry[0], entry[1])
			}
		}
		file = write("mine.yaml", scenario)
	}
	report := checkJSON[check.Report](t, append([]string{file, "--runs", "5"}, strings.Fields(c.Flags)...)...)
	return report.Cause, report.Verdict == string(cmp.Or(c.Verdict, check.Pass))
}

// TestFixes gives a lock one bug, requires its cause and line, and requires that the lock passes with the advised fix.
func TestFixes(t *testing.T) {
	tier.Slow(t)
	locks, cases := readFixCases(t)
	for _, c := range cases {
		t.Run(string(c.Kind)+"/"+c.Lock, func(t *testing.T) {
			t.Parallel()
			fixed := applyEdits(t, locks[c.Lock], c.Both)
			broken := applyEdits(t, fixed, c.Edits)
			if got, _ := c.judge(t, broken); got == nil || got.Kind != c.Kind || !strings.Contains(got.Code, c.Line) {
				t.Errorf("got %+v, want %s at %q for\n%s", got, c.Kind, c.Line, broken)
			}
			if got, passes := c.judge(t, fixed); !passes || got != nil {
				t.Errorf("with the fix, the lock does not pass, and has the cause %+v", got)
			}
		})
	}
}

func TestEveryFixAndLessonIsTested(t *testing.T) {
	_, cases := readFixCases(t)
	for _, kind := range cause.Kinds() {
		hasCase := slices.ContainsFunc(cases, func(c fixCase) bool { return c.Kind == kind })
		if kind.EnglishFix() != "" && !hasCase {
			t.Errorf("FIXES.yaml has no case for the fix of %s", kind)
		}
		if (cause.Cause{Kind: kind}).English() == "" {
			t.Errorf("%s has no message", kind)
		}
		if lesson := kind.Lesson(); lesson != "" && !slices.Contains(scenarios.Names(), lesson) {
			t.Errorf("%s names the unknown lesson %s", kind, lesson)
		}
	}
}

func TestReportEndsWithTheCause(t *testing.T) {
	got := string(runCheck(t, filepath.Join(causesDir, "timeout-leaves-znode.star")))
	want := `its acquire times out.

Cause:  c2 gave up and left _c_c2#1-lock-1 behind. Its session is still open, so
        the znode blocks the other clients.
        timeout-leaves-znode.star:11    fail("timeout")
Fix:    Define give_up(my), and delete the znode there. It runs whenever acquire
        fails.
Lesson: ` + invocation() + ` play given-up
`
	if !strings.Contains(got, want) {
		t.Errorf("got\n%s\nwant it to contain\n%s", got, want)
	}
}

func TestExerciseDoesNotGiveTheFixAway(t *testing.T) {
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
	const cases = "../../check/testdata/cases/"
	for _, args := range []string{
		"queue --expiry 1",
		"queue --delete 1",
		"herd --delete 1",
		"redis-naive",
		cases + "livelock-wait-timeout.star --clients 2", // the cycle ends just after a client has created its znode
		cases + "every-waiter-fails.star",                // a waiter reads its own znode, but does not wait for it
	} {
		report := checkJSON[check.Report](t, strings.Fields(args)...)
		if report.Found == "" || report.Cause != nil {
			t.Errorf("%s: found %q with the cause %+v, want a symptom alone", args, report.Found, report.Cause)
		}
	}
}
