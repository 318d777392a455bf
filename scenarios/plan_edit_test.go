package scenarios

import (
	"bytes"
	"cmp"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/repotest/tier"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// The scaffold for each lesson and lock runs unmodified and produces the same events as the original.
func TestScaffoldMatchesOriginal(t *testing.T) {
	tier.Slow(t)
	chdirWithFiles(t, nil)
	for _, name := range scaffoldBases(t) {
		script, scenario, err := Scaffold(name, "mine.star")
		if err != nil {
			t.Fatal(err)
		}
		if name == finalLesson { // its recipe is blank; see TestBlankExercise
			continue
		}
		os.WriteFile("mine.star", []byte(script), 0o644)
		os.WriteFile("mine.yaml", scenario, 0o644)
		p := findPlan(t, "mine.yaml")
		r := mustRecord(t, p)
		if !r.Result.OK() || r.Stopped != nil || p.Recipe.Name != "mine.star" {
			t.Errorf("%q: with %s, %+v, %v", name, p.Recipe.Name, r.Result.Expectations, r.Stopped)
		}
		original, err := Lesson(name)
		if err != nil {
			original = mustParse(t, strings.Replace(string(scenario), "mine.star", cmp.Or(name, lockToCopy), 1))
		}
		if at, differ := trace.Difference(mustRecord(t, mustBind(t, original, nil)).Trace, r.Trace); differ {
			t.Errorf("%s: the copy diverges at event %d", name, at)
		}
	}
}

func TestErrorSaysWhyAValueWasTried(t *testing.T) {
	const rest = "\ntitle: t\nchapter: c\ngoal: g\nlock: queue\nscript: [start: c2]\n"
	for text, want := range map[string]string{
		"params: {n: {default: 3, min: 1}}\nprocesses: = n":        `(when n is 1; the file must be valid for the parameter's "min" too)`,
		"params: {n: {default: 1, max: 3}}\nprocesses: = 4 - n":    `(when n is 3; the file must be valid for the parameter's "max" too)`,
		"params: {n: {default: 3, oneof: [1, 3]}}\nprocesses: = n": `(when n is 1; the file must be valid for every value in "oneof")`,
		"params: {solo: false}\nprocesses: '= solo ? 1 : 2'":       "(when solo is true; the file must be valid for both values of a boolean)",
	} {
		if _, err := Parse("t.yaml", []byte(text+rest)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %s", text, err, want)
		}
	}

	s := mustParse(t, "params: {n: 3, fewer: false}\nbeside: fewer\nprocesses: '= fewer ? n - 1 : n'"+rest)
	const want = "(when fewer is true; the run is compared with each other value)"
	if _, err := mustBind(t, s, map[string]string{"n": "2"}).Alternatives(); err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("got %v, want %s", err, want)
	}
}

// withLock writes text to a recipe file and returns p with that recipe as its lock.
func withLock(t *testing.T, p *Plan, text string) *Plan {
	t.Helper()
	file := filepath.Join(t.TempDir(), "mine.star")
	if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
	edited, err := p.WithLock(file)
	if err != nil {
		t.Fatal(err)
	}
	if edited.LockFile() != file {
		t.Errorf("LockFile() = %q, want %q", edited.LockFile(), file)
	}
	return edited
}

// withoutRecheck removes the loop from the queue recipe, so that a client assumes it holds the lock when it is woken.
func withoutRecheck(t *testing.T, queue string) string {
	t.Helper()
	before, loop, _ := strings.Cut(queue, "    while True:\n")
	loop, after, found := strings.Cut(loop, "\n\n")
	if !found {
		t.Fatal("the recipe has no loop")
	}
	return before + strings.TrimPrefix(strings.ReplaceAll("\n"+loop, "\n    ", "\n"), "\n") + "\n\n" + after
}

// A run with an edited lock matches the original until the edit has an effect, and has no narration after that.
func TestEditedLockDiverges(t *testing.T) {
	p := lessonPlan(t, "predecessor-died", map[string]string{"fixed": "true"})
	r := mustRecord(t, p)
	edited := withLock(t, p, withoutRecheck(t, p.Recipe.Inlined()))
	next, at := mustRerun(t, r, edited)
	if next.Result.MaxHolders != 2 || next.Parent != r || next.Stopped != nil {
		t.Errorf("got %d concurrent holders and error %v, want 2 and nil", next.Result.MaxHolders, next.Stopped)
	}
	if got := next.Trace.Cursor().At(at); got.Node != 2 || got.Text != "acquire returned" {
		t.Errorf("the first event that differs is %+v", got)
	}
	for i, c := at, next.Trace.Cursor(); i < next.Trace.Len(); i++ {
		if e := c.At(i); e.Kind == trace.Say {
			t.Errorf("event %d: %q", i, e.Text)
		}
	}
	if same, at := mustRerun(t, next, withLock(t, edited, edited.Recipe.Inlined()+"\n# the same\n")); at >= 0 {
		t.Errorf("with an added comment, the run diverges at event %d: %v", at, same.Moves)
	}
	if err := saveAndOpen(t, next).ensureReplayed(t.Context(), nil); err != nil {
		t.Errorf("after a round trip through a trace file: %v", err)
	}
	var saved bytes.Buffer
	if err := next.Save(&saved); err != nil {
		t.Fatal(err)
	}
	again := mustRecord(t, mustBind(t, mustParse(t, saved.String()), nil))
	if i, differ := trace.Difference(next.Trace, again.Trace); differ {
		t.Errorf("the saved scenario diverges at event %d\n%s", i, saved.String())
	}
	if repaired, _ := mustRerun(t, again, withLock(t, again.Plan, p.Recipe.Inlined())); repaired.Result.MaxHolders != 1 {
		t.Errorf("saved scenario with the fixed lock: got %d concurrent holders, want 1", repaired.Result.MaxHolders)
	}
}

// The user's moves are applied to the run with the edited lock where they are possible.
func TestEditedLockKeepsMoves(t *testing.T) {
	p := lessonPlan(t, "predecessor-died", map[string]string{"fixed": "true"})
	edited := withLock(t, p, withoutRecheck(t, p.Recipe.Inlined()))
	r := mustRecord(t, p)
	_, at := mustRerun(t, r, edited)
	for _, c := range []struct {
		move    Move
		crashed int
		skipped string
	}{
		{FaultAt(at/2, FaultMove, fault.Fault{Kind: fault.Crash, Node: "c4"}), 2, ""},
		{FaultAt(at+5, FaultMove, fault.Fault{Kind: fault.Crash, Node: "c4"}), 2, ""},
		{PickAt(at+1, Pick{"zk", "c3"}), 1, "take at zk from c3"}, // with the edited lock, c3 sends no request here
	} {
		changed := mustBranch(t, r, c.move)
		next, _ := mustRerun(t, changed, edited)
		crashed := 0
		for _, proc := range next.Trace.Head().Procs {
			if proc.Health == trace.Crashed {
				crashed++
			}
		}
		skipped := slices.ContainsFunc(next.LeftOut, func(l SkippedStep) bool { return l.Text == c.skipped })
		if crashed != c.crashed || skipped != (c.skipped != "") || next.Result.MaxHolders != 2 {
			t.Errorf("%v at %d: got %d crashed clients, skipped steps %v, %d concurrent holders", c.move, c.move.At, crashed, next.LeftOut, next.Result.MaxHolders)
		}
	}
}

func mustRerun(t *testing.T, r *Recording, p *Plan) (*Recording, int) {
	t.Helper()
	next, at, err := r.WithPlan(t.Context(), p, nil)
	if err != nil {
		t.Fatal(err)
	}
	return next, at
}
