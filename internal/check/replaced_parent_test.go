package check

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/repotest/fixture"
	"lockstep/scenarios"
	"lockstep/trace"
)

var replacementInLog = regexp.MustCompile(`operator deletes (\S+)\.\noperator creates (\S+)\.`)

// checkParentNote requires a right answer to get the note on a replaced parent exactly if it has the comment
// "# Depends on the parent". The note's run must show the replacement, and its link must replay that run.
func checkParentNote(t *testing.T, out *LockVerdict, code string) {
	t.Helper()
	mentionsParent := func(note string) bool { return strings.Contains(note, "parent") }
	if !strings.Contains(code, "# Depends on the parent") {
		if out.replacedParent != nil || slices.ContainsFunc(out.Notes, mentionsParent) {
			t.Errorf("got the notes %q, want none about the parent", out.Notes)
		}
		return
	}
	f, notes := out.Noted(), out.Notes
	if out.newSessionFailure != nil { // its note comes first
		f, notes = out.replacedParent, notes[1:]
	}
	if f == nil || notes[0] != gradeText.T("note.parent.token") {
		t.Fatalf("got the notes %q, want the note on the token, with a run", out.Notes)
	}
	checkBoard(t, f)
	if cause := f.Board().Cause; !strings.Contains(cause, "replaced the empty parent") {
		t.Errorf("the board gives the cause %q, want the replacement in it", cause)
	}
	var log []string
	for _, e := range f.Board().Log {
		log = append(log, e.Text)
	}
	if m := replacementInLog.FindStringSubmatch(strings.Join(log, "\n")); m == nil || m[1] != m[2] {
		t.Errorf("the log does not show the replacement:\n%s", strings.Join(log, "\n"))
	}
	if r := f.Run.Result; r.Account.Lost == 0 && r.Writes.Refused == 0 && f.symptom != fencedOut {
		t.Errorf("the run does no harm: %+v", r)
	}
	checkLinkReplays(t, f.Run)
}

func checkLinkReplays(t *testing.T, run *scenarios.Recording) {
	t.Helper()
	link, err := run.Link(0)
	if err != nil {
		t.Fatal(err)
	}
	opened, _, err := scenarios.OpenLink(t.Context(), link, nil)
	if err != nil {
		t.Fatal(err)
	}
	if at, differ := trace.BehaviorDifference(opened.Trace, run.Trace); differ {
		t.Errorf("the link's run differs at event %d", at)
	}
}

// The note on the token comes first, and has the run, although a timer also rescues the lock.
func TestReplacedParentOutranksRescue(t *testing.T) {
	code := strings.NewReplacer(
		"        if departure:\n            wait(departure)", "        wait(departure, timeout = 60000)",
		"    while True:", "    my.fence = int(my.place[-10:])\n    while True:",
	).Replace(fixture.LessonPlan(t, "last-check").Starter())
	out := gradeAnswer(t, "last-check", code)
	if !out.Holds() || out.Rescue == nil {
		t.Fatalf("want a right answer that a timer rescues; got %s", out.Verdict(out.Plan))
	}
	checkParentNote(t, out, "# Depends on the parent")
}

// An answer can depend on its parent for more than its token. The note must not blame the token then.
func TestReplacedParentBreaksTheLockItself(t *testing.T) {
	code := strings.Replace(fixture.LessonPlan(t, "last-check").Exercise.Solution.Inlined(), "    znode = exists(my.place)\n", `
    parent = exists(my.lock).czxid
    if my.parent and my.parent != parent:
        fail("the parent has changed")
    my.parent = parent
    znode = exists(my.place)
`, 1)
	out := gradeAnswer(t, "last-check", code)
	if want := []string{gradeText.T("note.parent.lock")}; !out.Holds() || !slices.Equal(out.Notes, want) || out.Noted() == nil {
		t.Errorf("got %s\nwant a pass with a run and the notes %q", out.Verdict(out.Plan), want)
	}
}

// A search that reaches its limit proves nothing, so silence would be a wrong answer.
func TestReplacedParentUndecided(t *testing.T) {
	p := fixture.LessonPlan(t, "last-check")
	p, err := p.WithScript("answer.star", p.Exercise.Solution.Inlined())
	if err != nil {
		t.Fatal(err)
	}
	out := &LockVerdict{Result: &Result{}}
	notes, err := out.tryReplacedParent(t.Context(), p, Options{MostStates: 10})
	if err != nil || len(notes) != 1 || !strings.Contains(notes[0], "cannot tell") || out.Noted() != nil {
		t.Errorf("got %q, %v; want one note that says that the check cannot tell", notes, err)
	}
}
