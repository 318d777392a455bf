package check

import (
	"os"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/course"
	"lockstep/internal/repotest/fixture"
	"lockstep/scenarios"
	"lockstep/trace/fault"
)

func storedAnswer(t *testing.T, name string) string {
	t.Helper()
	code, err := os.ReadFile("testdata/exercises/" + name + ".star")
	if err != nil {
		t.Fatal(err)
	}
	return string(code)
}

// courseExercises returns the lessons of the course's exercises, whose passes must be the hardest to fool.
func courseExercises() (lessons []string) {
	for _, item := range course.Items() {
		if item.IsExercise() {
			lessons = append(lessons, item.Name)
		}
	}
	return lessons
}

func TestOnlyCourseExercisesCombineFaults(t *testing.T) {
	for _, name := range scenarios.Names() {
		ex := fixture.LessonPlan(t, name).Exercise
		inCourse := slices.Contains(courseExercises(), name)
		if combines, saysSo := ex.Combined != nil, strings.Contains(ex.Ask, "can coincide"); combines != inCourse || saysSo != inCourse {
			t.Errorf("%s: in the course: %v; combines its faults: %v; its task says so: %v", name, inCourse, combines, saysSo)
		}
	}
}

// A user's copy of a lesson keeps its grades until it gets the key.
func TestFaultsStayApartWithoutTheKey(t *testing.T) {
	t.Parallel()
	for _, answer := range []string{"given-up.wrong-unguarded-delete", "orphan.wrong-three-looks"} {
		lesson, _, _ := strings.Cut(answer, ".")
		p, err := fixture.LessonPlan(t, lesson).WithScript("answer.star", storedAnswer(t, answer))
		if err != nil {
			t.Fatal(err)
		}
		p.Exercise.Combined = nil
		if out, err := Exercise(t.Context(), p, Options{}); err != nil || !out.Holds() {
			t.Errorf("%s does not pass the properties alone; %v", answer, err)
		}
	}
}

func TestLongQueueLeavesOutExceptedFaults(t *testing.T) {
	t.Parallel()
	p, err := fixture.LessonPlan(t, "orphan").WithScript("answer.star", storedAnswer(t, "orphan.wrong-three-looks"))
	if err != nil {
		t.Fatal(err)
	}
	broken, err := runLongQueue(t.Context(), p, combinedFaults(p), Options{})
	if err != nil || broken == nil || broken.Mistake.suffered.Budget[Crash] == 0 {
		t.Fatalf("crashes in the long queue do not break the answer; %v", err)
	}
	rules := *p.Exercise.Combined
	rules.Except = []fault.Kind{fault.Crash}
	p.Exercise.Combined = &rules
	if broken, err = runLongQueue(t.Context(), p, combinedFaults(p), Options{}); err != nil {
		t.Fatal(err)
	}
	if broken != nil {
		t.Errorf("without crashes, the long queue breaks the answer with %+v", broken.Mistake.suffered)
	}
}

func TestExcusedBlockHasItsRun(t *testing.T) {
	t.Parallel()
	out := gradeAnswer(t, "own-lock", storedAnswer(t, "own-lock.right-give-up-keeps-flag"))
	f := out.Noted()
	if !out.Holds() || f == nil || out.Notes[0] != gradeText.T("note.blocked") {
		t.Fatalf("got %s, want a pass whose first note is on the block, with a run", out.Verdict(out.Plan))
	}
	if want := (faultMix{Budget: Budget{LostReply: 1}, timeout: true}); f.Kind != Stuck || f.suffered != want {
		t.Errorf("got a run with the violation %v and the faults %+v, want a block with %+v", f.Kind, f.suffered, want)
	}
	checkBoard(t, f)
	if !replays(t, f) {
		t.Error("the run does not replay")
	}
}

func TestSurveyTestsTheTokenUnderExpiry(t *testing.T) {
	for lesson, wantWrites := range map[string]bool{"harden": true, "own-lock": false} {
		p := fixture.LessonPlan(t, lesson)
		p.Recipe = p.Exercise.Solution
		cases := Survey(p)
		expiry := cases[slices.IndexFunc(cases, func(c Case) bool { return c.Name == Expiry.String() })]
		if expiry.Workload.Writes != wantWrites || strings.Contains(expiry.Flags, "--writes") != wantWrites {
			t.Errorf("the solution of %s is checked with %q, want writes: %v", lesson, expiry.Flags, wantWrites)
		}
	}
}
