package main

import (
	"strings"
	"testing"

	"lockstep/internal/check"
	"lockstep/internal/presentation/look"
	"lockstep/internal/presentation/walkthrough"
	"lockstep/internal/repotest/fixture"
	"lockstep/internal/repotest/tier"
	"lockstep/scenarios"
)

// explanations grades an answer. It returns what the command prints, and what the terminal and the pages show below the headline
// of the verdict.
func explanations(t *testing.T, lesson, file string) (printed, shown string) {
	t.Helper()
	task := fixture.LessonPlan(t, lesson)
	p, err := loadAnswer(task, file)
	if err != nil {
		t.Fatal(err)
	}
	run, err := scenarios.Record(t.Context(), p, 0, []scenarios.Move{scenarios.CompleteAt(0)}, nil)
	if err != nil {
		t.Fatal(err)
	}
	g := gradeFile(t.Context(), task, file, check.Options{})
	var out strings.Builder
	g.print(&out, "")
	if g.outcome == nil {
		t.Fatalf("the answer has no verdict: %s", &out)
	}
	end := walkthrough.End{Recording: run, Look: &look.Look{Signs: look.Unicode}}
	return out.String(), end.Judge(g.outcome, nil).Cause
}

func TestVerdictMarksTheCallOfAGivenHelper(t *testing.T) {
	t.Parallel()
	markInLoop := applyEdits(t, fixture.LessonPlan(t, "orphan").Starter(), []string{
		`my.place = create("lock-",`, "p = \"lock-\" + unique() + \"-\"\n    my.place = find(p) or create(p,"})
	for _, test := range []struct {
		name  string
		edits []string
		want  string
	}{
		{"new mark in each attempt", nil, "find(p) or create"},
		{"translated comment", []string{"with several servers", "有多台服务器时"}, "find(p) or create"},
		{"later call", []string{"    while True:", "    find(my.place)\n    while True:"}, "find(p) or create"},
		{"edited helper", []string{"name.startswith(prefix)", "name == prefix"}, "name == prefix"},
	} {
		got, _ := (&fixCase{Exercise: "orphan"}).judge(t, applyEdits(t, markInLoop, test.edits))
		if got == nil || !strings.Contains(got.Code, test.want) {
			t.Errorf("%s: got %+v, want the line with %q", test.name, got, test.want)
		}
	}
	if _, got := explanations(t, "orphan", writeTemp(t, "answer.star", markInLoop)); !strings.HasSuffix(got, "See line 7.") {
		t.Errorf("got %q, want line 7", got)
	}
}

func TestVerdictSaysWhyAPassedStageFails(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	for answer, want := range map[string]string{
		"plain-delete-in-give-up": "combines their faults",
		"zxid-low32":              "tries harder runs",
		"plain-delete":            "", // it fails the stage itself
	} {
		printed, shown := explanations(t, "harden", courseAnswers+"harden.wrong-"+answer+".star")
		for _, got := range []string{printed, shown} {
			if hasNote := strings.Contains(got, "Each stage passed"); hasNote != (want != "") || !strings.Contains(got, want) {
				t.Errorf("%s: got %q, want the note %q", answer, got, want)
			}
		}
	}
}
