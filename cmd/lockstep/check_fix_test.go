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

	"lockstep/internal/analysis/cause"
	"lockstep/internal/check"
	"lockstep/internal/i18n"
	"lockstep/internal/repotest/tier"
	"lockstep/scenarios"
)

// A fixFile is the content of FIXES.yaml.
type fixFile struct {
	Locks map[string]string
	Cases []fixCase
}

// A fixCase is an entry of FIXES.yaml.
type fixCase struct {
	Kind        cause.Kind
	Variant     string
	Lock        string
	Also        []string
	Becomes     string
	Edits, Both []string
	Flags, Line string
	Exercise    string
	Job, World  string
	Verdict     check.Status
}

// readFixFile returns FIXES.yaml, with a case of its own for each lock under "also".
func readFixFile(t *testing.T) (all fixFile) {
	file, err := os.Open(filepath.Join(causesDir, "FIXES.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	if err := yaml.NewDecoder(file, yaml.Strict()).Decode(&all); err != nil {
		t.Fatal(err)
	}
	for _, c := range all.Cases {
		for _, c.Lock = range c.Also {
			all.Cases = append(all.Cases, c)
		}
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
	return applyEdits(t, fixed, c.Edits), cmp.Or(f.Locks[c.Becomes], fixed)
}

// kindOfLock returns the kind of a lock in FIXES.yaml. It goes by the text, and so does not depend on the checker's answer.
func kindOfLock(recipe string) cause.Locks {
	hasPermits := strings.Contains(recipe, "places =") && !strings.Contains(recipe, "multi.star")
	switch {
	case hasPermits && hasModes(recipe):
		return cause.ReadWrite
	case hasPermits:
		return cause.Semaphore
	case strings.Contains(recipe, "_SEQUENTIAL"), strings.Contains(recipe, `load("queue.star"`):
		return cause.Queue
	}
	return cause.OneZnode
}

func hasModes(recipe string) bool { return strings.Contains(recipe, "modes =") }

// fixName returns the key in [cause.Offers] of the fix that a case tests.
func (c *fixCase) fixName(lock cause.Locks) string {
	name := string(c.Kind)
	if c.Variant != "" {
		name += "." + c.Variant
	}
	if worded := name + "." + lock.String(); cause.Offers()[worded] != 0 {
		return worded
	}
	return name
}

// withClients limits a lock with modes to two clients, unless the arguments or a scenario give their number.
func (c *fixCase) withClients(recipe string, args []string) []string {
	if !hasModes(recipe) || slices.Contains(args, "--clients") || c.needsScenario() {
		return args
	}
	return append(args, "--clients", "2")
}

func (c *fixCase) needsScenario() bool { return c.Job != "" || c.World != "" }

// save writes a lock, and a scenario if the case needs one. It returns the file to check.
func (c *fixCase) save(t *testing.T, recipe string) string {
	t.Helper()
	if c.needsScenario() {
		return c.saveWithClients(t, recipe, 2)
	}
	return c.saveWithClients(t, recipe, 0)
}

// saveWithClients is like save, but writes a scenario with the given number of clients unless that is 0.
func (c *fixCase) saveWithClients(t *testing.T, recipe string, clients int) string {
	t.Helper()
	dir := t.TempDir()
	write := func(name, text string) string {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
		return filepath.Join(dir, name)
	}
	file := write("mine.star", recipe)
	if clients == 0 {
		return file
	}
	scenario := fmt.Sprintf("title: T\nprocesses: %d\nlock: mine.star\nscript: [start: all]\n", clients)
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
	report := cached(&reports, [...]string{recipe, c.Flags, c.Job, c.World}, func() check.Report {
		args := append([]string{file, "--runs", "5"}, strings.Fields(c.Flags)...)
		return checkJSON[check.Report](t, orOneCrash(c.withClients(recipe, args)...)...)
	})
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

// These hold the results of judge and allFaults, because many cases have the same fixed lock.
var reports, faultRows sync.Map

func (c *fixCase) allFaults(t *testing.T, recipe string) []faultRow {
	t.Helper()
	rows := cached(&faultRows, [...]string{recipe, c.Job, c.World}, func() []faultRow {
		file := c.save(t, recipe)
		if !c.needsScenario() && !hasModes(recipe) { // a scenario omits most extra cases, which are slow and are not compared
			file = c.saveWithClients(t, recipe, 3)
		}
		args := []string{file, "--all-faults", "--runs", "1"}
		return checkJSON[struct{ Cases []faultRow }](t, c.withClients(recipe, args)...).Cases
	})
	if len(rows) == 0 {
		t.Fatalf("--all-faults has no cases for\n%s", recipe)
	}
	return rows
}

// worsenedCases returns the cases of --all-faults that have two holders only after a change.
func (c *fixCase) worsenedCases(t *testing.T, before, after string) (names []string) {
	t.Helper()
	for i, row := range c.allFaults(t, after) {
		if row.Verdict == string(check.Inconclusive) {
			t.Errorf("the case %s is inconclusive: %s", row.Case, row.Reasons)
		}
		if !row.hasTwoHolders() {
			continue
		}
		former := c.allFaults(t, before)[i]
		wasHidden := former.fails() && row.isStaleRelease() && !strings.Contains(after, "_SEQUENTIAL")
		if !former.hasTwoHolders() && !wasHidden {
			names = append(names, row.Case)
		}
	}
	return names
}

// repeatsSharedDelete reports whether a case is about repeating the delete of a znode whose name the clients share. That is the
// hardest fix, because the delete can remove the next holder's znode.
func (c *fixCase) repeatsSharedDelete() bool {
	isAboutDelete := c.Kind == cause.LostCleanup || c.Kind == cause.RepeatedDelete
	return isAboutDelete && c.Lock == "owner"
}

// isCostly reports whether the proof of a repaired lock takes long, because it needs more clients or crashes than that of a mutex.
// A wrong test of the client's turn is always proved, because the fix for a mutex would turn a semaphore into one.
func (c *fixCase) isCostly(lock cause.Locks) bool {
	return lock == cause.Semaphore && c.Kind != cause.WrongTest
}

// TestFixes gives a lock one bug, and requires its cause, line and fix. With that fix, the lock must pass the same check, which is
// tried for a sample of the costly cases and for all others. It must also be no worse under any other fault, which is tried for
// the hardest fixes and a smaller sample.
func TestFixes(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	file := readFixFile(t)
	all := tier.Range(0, len(file.Cases)-1)
	proved, compared := tier.Sample(t, len(all)/8, all, "proved fixes"), tier.Sample(t, 2, all, "compared fixes")
	for i, c := range file.Cases {
		t.Run(string(c.Kind)+"/"+c.Lock, func(t *testing.T) {
			t.Parallel()
			broken, fixed := file.recipes(t, c)
			typed := c.checkDiagnosis(t, broken, fixed)
			if c.isCostly(kindOfLock(broken)) && !slices.Contains(proved, i) {
				return
			}
			if got, passes := c.judge(t, fixed); !passes || got != nil {
				t.Errorf("with the fix, the lock does not pass, and has the cause %+v", got)
			}
			repaired := []string{fixed}
			if typed != "" {
				c.checkPasses(t, typed)
				repaired = append(repaired, typed)
			}
			if c.repeatsSharedDelete() || slices.Contains(compared, i) {
				c.checkNoWorse(t, broken, repaired)
			}
		})
	}
}

// checkDiagnosis checks the cause, the line and the fix that a lock gets. If the fix shows lines, it returns the lock with those
// lines typed in.
func (c *fixCase) checkDiagnosis(t *testing.T, broken, fixed string) (typed string) {
	t.Helper()
	want := i18n.Area("cause").English().T("fix." + c.fixName(kindOfLock(broken)))
	switch got, _ := c.judge(t, broken); {
	case got == nil || got.Kind != c.Kind || !strings.Contains(got.Code, c.Line):
		t.Errorf("got %+v, want %s at %q for\n%s", got, c.Kind, c.Line, broken)
	case showsLines(got.Fix):
		return typeIn(t, broken, got.Fix, got.Line)
	case got.Fix != want && c.Exercise == "": // a grade omits the fix
		t.Errorf("got the fix %q, want %q", got.Fix, want)
	case strings.Contains(got.Fix, "sync") && !strings.Contains(fixed, "sync"):
		t.Errorf("the fixed lock does not follow the fix %q", got.Fix)
	}
	return ""
}

func (c *fixCase) checkPasses(t *testing.T, typed string) {
	t.Helper()
	if got, passes := c.judge(t, typed); !passes {
		t.Errorf("with the lines of the fix, the lock has the cause %+v:\n%s", got, typed)
	}
}

// checkNoWorse checks that the repaired versions of a lock are no worse than the broken one under any fault.
func (c *fixCase) checkNoWorse(t *testing.T, broken string, repaired []string) {
	t.Helper()
	for _, lock := range repaired {
		if worse := c.worsenedCases(t, broken, lock); len(worse) > 0 {
			t.Errorf("the fix gives the lock two holders in the cases %q:\n%s", worse, lock)
		}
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
	t.Parallel()
	got := new(fixCase).worsenedCases(t, readCauseSample(t, "fix-retry-before.star"), readCauseSample(t, "fix-retry-after.star"))
	if want := []string{"lost-reply", "lost-connection"}; !slices.Equal(got, want) {
		t.Errorf("got the worsened cases %q, want %q", got, want)
	}
}

// TestSuccessiveFixes follows two printed fixes in a lock that has no other protection against lost messages.
func TestSuccessiveFixes(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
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
	c.checkNoWorse(t, before, []string{withGiveUp, withRelease})
	if got, passes := c.judge(t, withRelease); !passes {
		t.Errorf("with both fixes, the lock does not pass, and has the cause %+v", got)
	}
}

func TestFixSuitsTheLock(t *testing.T) {
	t.Parallel()
	withoutSearch := applyEdits(t, readCauseSample(t, "fix-no-sync.star"), []string{"retry(children)", "[]"})
	for _, test := range []struct{ lock, fault, want string }{
		{"herd", "--lost-request", "if not znode or znode.ephemeralOwner != session_id():"},
		{"herd", "--lost-reply", "return znode and znode.ephemeralOwner == session_id()"},
		{causesDir + "/fix-retry-before.star", "--lost-request", "a loop that deletes only your own znode"},
		{causesDir + "/fix-give-up.star", "--lost-request", "znode.ephemeralOwner != session_id()"},
		{new(fixCase).save(t, withoutSearch), "--lost-reply", "retry(sync)"},
	} {
		got := checkJSON[check.Report](t, test.lock, test.fault, "1").Cause
		if got == nil || !strings.Contains(got.Fix, test.want) {
			t.Errorf("%s %s 1: got %+v, want a fix with %q", test.lock, test.fault, got, test.want)
		}
	}
}

func TestEveryOfferHasAnExample(t *testing.T) {
	t.Parallel()
	file := readFixFile(t)
	tested := map[string]cause.Locks{}
	for _, c := range file.Cases {
		broken, fixed := file.recipes(t, c)
		tested[c.fixName(kindOfLock(broken))] |= kindOfLock(broken)
		if strings.Contains(fixed, "stop()") {
			t.Errorf("%s/%s needs stop(), after which no check of a second round has a verdict", c.Kind, c.Lock)
		}
	}
	for name, offered := range cause.Offers() {
		if tested[name] != offered {
			t.Errorf("fix.%s is offered to %q, but FIXES.yaml has examples for %q", name, offered, tested[name])
		}
		delete(tested, name)
	}
	for name := range tested {
		t.Errorf("FIXES.yaml has an example for fix.%s, which is offered to no lock", name)
	}
}

func TestEveryCauseHasItsMessageAndLesson(t *testing.T) {
	t.Parallel()
	for _, kind := range cause.Kinds() {
		if (cause.Cause{Kind: kind}).English() == "" {
			t.Errorf("%s has no message", kind)
		}
		if lesson := kind.Lesson(); lesson != "" && !slices.Contains(scenarios.Names(), lesson) {
			t.Errorf("%s names the unknown lesson %s", kind, lesson)
		}
	}
}
