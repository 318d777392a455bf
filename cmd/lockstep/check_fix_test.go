package main

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/goccy/go-yaml"

	"lockstep/check"
	"lockstep/internal/analysis/cause"
	"lockstep/internal/repotest/tier"
	"lockstep/scenarios"
)

// A fixFile is the content of FIXES.yaml.
type fixFile struct {
	Locks    map[string]string
	OneShape []struct {
		Shape, Reason string
		Kinds         []cause.Kind
	} `yaml:"one_shape"`
	Cases []fixCase
}

// A fixCase is an entry of FIXES.yaml.
type fixCase struct {
	Kind        cause.Kind
	Lock        string
	Edits, Both []string
	Flags, Line string
	Fix         string
	Exercise    string
	Job, World  string
	Verdict     check.Status
}

func readFixFile(t *testing.T) (all fixFile) {
	file, err := os.Open(filepath.Join(causesDir, "FIXES.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	if err := yaml.NewDecoder(file, yaml.Strict()).Decode(&all); err != nil {
		t.Fatal(err)
	}
	return all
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

// recipes returns the lock of a case with and without its bug.
func (f *fixFile) recipes(t *testing.T, c fixCase) (broken, fixed string) {
	t.Helper()
	fixed = applyEdits(t, f.Locks[c.Lock], c.Both)
	return applyEdits(t, fixed, c.Edits), fixed
}

// save writes a lock, and a scenario if the case needs one. It returns the file to check.
func (c *fixCase) save(t *testing.T, recipe string) string {
	t.Helper()
	dir := t.TempDir()
	write := func(name, text string) string {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
		return filepath.Join(dir, name)
	}
	file := write("mine.star", recipe)
	if c.Job == "" && c.World == "" {
		return file
	}
	scenario := "title: T\nprocesses: 2\nlock: mine.star\nscript: [start: all]\n"
	for _, entry := range [][2]string{{"job", c.Job}, {"world", c.World}} {
		if entry[1] != "" {
			scenario += fmt.Sprintf("%s: %s\n", entry[0], entry[1])
		}
	}
	return write("mine.yaml", scenario)
}

// judge checks a lock as the case specifies. It returns the cause, and whether the lock has no bug.
func (c *fixCase) judge(t *testing.T, recipe string) (found *cause.Report, passes bool) {
	t.Helper()
	file := c.save(t, recipe)
	if c.Exercise != "" {
		grade := checkJSON[struct{ Answers []grade }](t, "--exercise", c.Exercise, file).Answers[0]
		return grade.Cause, grade.Grade == "right"
	}
	report := checkJSON[check.Report](t, append([]string{file, "--runs", "5"}, strings.Fields(c.Flags)...)...)
	return report.Cause, report.Verdict == string(cmp.Or(c.Verdict, check.Pass))
}

// A faultRow is a case of --all-faults.
type faultRow struct {
	Case string
	check.Report
}

func (r faultRow) fails() bool { return r.Verdict == string(check.Fail) }

// hasTwoHolders excludes an overlap that only needs fencing.
func (r faultRow) hasTwoHolders() bool { return r.fails() && r.Property == "exclusion" }

// isStaleRelease reports whether no client is to blame for the two holders that follow an operator's deletion. Even a correct
// lock with a shared znode has them, because the first holder's release deletes the second holder's znode. A search that
// stops at another bug does not get that far.
func (r faultRow) isStaleRelease() bool { return r.Case == "delete" && r.Cause == nil }

// faultRows caches the results of allFaults, because many cases have the same fixed lock.
var faultRows sync.Map

func (c *fixCase) allFaults(t *testing.T, recipe string) []faultRow {
	t.Helper()
	key := [...]string{recipe, c.Job, c.World}
	if rows, ok := faultRows.Load(key); ok {
		return rows.([]faultRow)
	}
	args := []string{c.save(t, recipe), "--all-faults", "--runs", "1"}
	if c.Lock == "multi" { // three clients in every mix of modes are too slow
		args = append(args, "--clients", "2")
	}
	rows := checkJSON[struct{ Cases []faultRow }](t, args...).Cases
	if len(rows) == 0 {
		t.Fatalf("--all-faults has no cases for\n%s", recipe)
	}
	faultRows.Store(key, rows)
	return rows
}

// worsenedCases returns the cases of --all-faults that have two holders only after a change.
func (c *fixCase) worsenedCases(t *testing.T, before, after string) (names []string) {
	t.Helper()
	for i, row := range c.allFaults(t, after) {
		isUnsupported := row.Case == "second-round" && strings.Contains(after, "stop()")
		if row.Verdict == string(check.Inconclusive) && !isUnsupported {
			t.Errorf("the case %s is inconclusive: %s", row.Case, row.Reasons)
		}
		if !row.hasTwoHolders() {
			continue
		}
		former := c.allFaults(t, before)[i]
		wasHidden := former.fails() && row.isStaleRelease() && lockShape(after) == "shared"
		if !former.hasTwoHolders() && !wasHidden {
			names = append(names, row.Case)
		}
	}
	return names
}

// TestFixes gives a lock one bug, and requires its cause and line. With the advised fix, the lock must pass the same check,
// and be no worse under any other fault.
func TestFixes(t *testing.T) {
	tier.Slow(t)
	file := readFixFile(t)
	for _, c := range file.Cases {
		t.Run(string(c.Kind)+"/"+c.Lock, func(t *testing.T) {
			t.Parallel()
			broken, fixed := file.recipes(t, c)
			switch got, _ := c.judge(t, broken); {
			case got == nil || got.Kind != c.Kind || !strings.Contains(got.Code, c.Line):
				t.Errorf("got %+v, want %s at %q for\n%s", got, c.Kind, c.Line, broken)
			case !strings.Contains(got.Fix, c.Fix):
				t.Errorf("got the fix %q, want it to contain %q", got.Fix, c.Fix)
			case strings.Contains(got.Fix, "sync()") && !strings.Contains(fixed, "sync"):
				t.Errorf("the fixed lock does not follow the fix %q", got.Fix)
			}
			if got, passes := c.judge(t, fixed); !passes || got != nil {
				t.Errorf("with the fix, the lock does not pass, and has the cause %+v", got)
			}
			if worse := c.worsenedCases(t, broken, fixed); len(worse) > 0 {
				t.Errorf("the fix gives the lock two holders in the cases %q", worse)
			}
		})
	}
}

func readCauseSample(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(causesDir, name))
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

// TestUnsafeFixIsDetected applies the fix for a queue to a shared znode.
func TestUnsafeFixIsDetected(t *testing.T) {
	tier.Slow(t)
	got := new(fixCase).worsenedCases(t, readCauseSample(t, "fix-retry-before.star"), readCauseSample(t, "fix-retry-after.star"))
	if want := []string{"lost-reply", "lost-connection"}; !slices.Equal(got, want) {
		t.Errorf("got the worsened cases %q, want %q", got, want)
	}
}

// TestSuccessiveFixes follows two printed fixes in a lock that has no other protection against lost messages.
func TestSuccessiveFixes(t *testing.T) {
	tier.Slow(t)
	const deleteIfMine = `
    while True:
        retry(sync)
        stat = retry(exists, "owner")
        if not stat or stat.ephemeralOwner != session_id():
            return
        attempt(delete, "owner")
`
	before := readCauseSample(t, "fix-give-up.star")
	withGiveUp := before + "\ndef give_up(my):" + deleteIfMine
	withRelease := applyEdits(t, withGiveUp, []string{"\n    delete(\"owner\")\n", deleteIfMine})
	c := fixCase{Flags: "--lost-request 1"}
	for _, after := range []string{withGiveUp, withRelease} {
		if worse := c.worsenedCases(t, before, after); len(worse) > 0 {
			t.Errorf("got two holders in the cases %q for\n%s", worse, after)
		}
	}
	if got, passes := c.judge(t, withRelease); !passes {
		t.Errorf("with both fixes, the lock does not pass, and has the cause %+v", got)
	}
}

func TestFixSuitsTheLock(t *testing.T) {
	withoutSearch := applyEdits(t, readCauseSample(t, "fix-no-sync.star"), []string{"retry(children)", "[]"})
	for _, test := range []struct{ lock, fault, want string }{
		{"herd", "--lost-request", "attempt() the delete only while its ephemeralOwner"},
		{"herd", "--lost-reply", "only if its ephemeralOwner"},
		{causesDir + "/fix-retry-before.star", "--lost-request", "attempt() the delete only while its ephemeralOwner"},
		{causesDir + "/fix-give-up.star", "--lost-request", "delete the znode only if it is yours"},
		{new(fixCase).save(t, withoutSearch), "--lost-reply", "call sync() and look for that mark"},
	} {
		got := checkJSON[check.Report](t, test.lock, test.fault, "1").Cause
		if got == nil || !strings.Contains(got.Fix, test.want) {
			t.Errorf("%s %s 1: got %+v, want a fix with %q", test.lock, test.fault, got, test.want)
		}
	}
}

// lockShape says whether the clients of a recipe form a queue, or compete for a shared znode.
func lockShape(recipe string) string {
	if strings.Contains(recipe, "_SEQUENTIAL") || strings.Contains(recipe, `load("queue.star"`) {
		return "queue"
	}
	return "shared"
}

func TestEveryFixIsTestedOnBothShapes(t *testing.T) {
	file := readFixFile(t)
	tested := map[cause.Kind][]string{}
	for _, c := range file.Cases {
		broken, _ := file.recipes(t, c)
		tested[c.Kind] = append(tested[c.Kind], lockShape(broken))
		if c.Fix == "" && c.Kind.EnglishFixFor(cause.SharedName) != c.Kind.EnglishFixFor(cause.UniqueName) {
			t.Errorf("%s/%s does not say which of the kind's fixes it tests", c.Kind, c.Lock)
		}
	}
	for _, kind := range cause.Kinds() {
		want := []string{"queue", "shared"}
		for _, exception := range file.OneShape {
			if exception.Reason != "" && slices.Contains(exception.Kinds, kind) {
				want = []string{exception.Shape}
			}
		}
		got := slices.Compact(slices.Sorted(slices.Values(tested[kind])))
		if kind.Fix() != "" && !slices.Equal(got, want) {
			t.Errorf("FIXES.yaml tests %s on the shapes %q, want %q; add a case, or a reason under one_shape", kind, got, want)
		}
	}
}

func TestEveryCauseHasItsMessageAndLesson(t *testing.T) {
	for _, kind := range cause.Kinds() {
		if (cause.Cause{Kind: kind}).English() == "" {
			t.Errorf("%s has no message", kind)
		}
		if lesson := kind.Lesson(); lesson != "" && !slices.Contains(scenarios.Names(), lesson) {
			t.Errorf("%s names the unknown lesson %s", kind, lesson)
		}
	}
}
