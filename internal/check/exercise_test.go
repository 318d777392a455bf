package check

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"lockstep/internal/recipe"
	"lockstep/internal/repotest/fixture"
	"lockstep/internal/repotest/tier"
	"lockstep/scenarios"
)

func gradeAnswer(t testing.TB, lesson, code string) *LockVerdict {
	t.Helper()
	p, err := fixture.LessonPlan(t, lesson).WithScript("answer.star", code)
	if err != nil {
		t.Fatal(err)
	}
	out, err := Exercise(t.Context(), p, Options{})
	if err != nil {
		t.Fatal(err)
	}
	return out
}

func TestExercisesFailUntilFixed(t *testing.T) {
	tier.Slow(t)
	exercises := 0
	for _, name := range scenarios.Names() {
		p := fixture.LessonPlan(t, name)
		if p.Exercise.Ask == "" {
			continue
		}
		exercises++
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			for grade, least := range map[string]int{"right": 2, "wrong": 3} {
				if files, _ := filepath.Glob("testdata/exercises/" + name + "." + grade + "-*.star"); len(files) < least {
					t.Errorf("found %d %s answers, want at least %d; add testdata/exercises/%s.%s-IDEA.star", len(files), grade, least, name, grade)
				}
			}
			if !p.Exercise.HasProperties() || p.Exercise.Solution == nil {
				t.Fatal("the exercise lacks properties or a solution")
			}
			if out, err := Exercise(t.Context(), p, Options{}); err != nil || out.Mistake == nil {
				t.Errorf("no violation found in the original lock; %v", err)
			}
			if out := gradeAnswer(t, name, p.Exercise.Solution.Inlined()); out.Status() != Pass || out.Notes != nil {
				t.Errorf("the solution does not pass: %s", out.Verdict(out.Plan))
			}
		})
	}
	if exercises < 17 {
		t.Errorf("found %d exercises, want at least 17", exercises)
	}
}

func TestInvalidCodeIsAnError(t *testing.T) {
	p, err := fixture.LessonPlan(t, "sorted-by-name").WithScript("answer.star", "def acquire(my):\n    my.name.push(1)\ndef release(my):\n    pass\n")
	if err != nil {
		t.Fatal(err)
	}
	if _, err := Exercise(t.Context(), p, Options{}); !errors.Is(err, recipe.ErrInvalidCode) {
		t.Errorf("Exercise: got %v, want lock.ErrInvalidCode", err)
	}
	if _, err := runPlan(t.Context(), p, Options{}); !errors.Is(err, recipe.ErrInvalidCode) {
		t.Errorf("Run: got %v, want lock.ErrInvalidCode", err)
	}
}

func TestExerciseStopsWhenCanceled(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	if _, err := Exercise(ctx, fixture.LessonPlan(t, "sorted-by-name"), Options{Progress: func(Size) { cancel() }}); !errors.Is(err, context.Canceled) {
		t.Errorf("got %v, want context.Canceled", err)
	}
}

var stageComment = regexp.MustCompile(`(?m)^# Stage: (\d+)$`)

// alternativeAnswers are other ways to solve the exercises that are slowest to grade. They record no bug of the grader, so
// TestAnswers grades only a sample of them.
var alternativeAnswers = strings.Fields(`
	harden.right-counter-after-acquiring harden.right-czxid harden.right-event-type harden.right-mark-in-data
	harden.right-parent-pzxid harden.right-sequence-number harden.right-subdirectory harden.right-watches-own-znode
	last-check.right-checks-twice last-check.right-czxid last-check.right-no-check last-check.right-split-name
	orphan.right-deletes-own orphan.right-mark-in-data orphan.right-new-mark-each-try orphan.right-reuses orphan.right-session-owner
	own-lock.right-cleans-up-only own-lock.right-each-predecessor own-lock.right-get-watch own-lock.right-hints
	own-lock.right-marks-holder own-lock.right-own-watch own-lock.right-rechecks own-lock.right-safety-timeout`)

// TestAnswers grades the files LESSON.GRADE-NAME.star, where GRADE is right, wrong or inconclusive. A comment
// "# Feedback: TEXT" in a file gives text that the verdict must contain, and "# Explanation: TEXT" does the same for the board of the
// counterexample; see checkAnswerBoard. "# Stage: N" gives the stage that must fail. For "# Depends on the parent", see
// checkParentNote, and for "# On an ensemble", checkEnsembleNote.
func TestAnswers(t *testing.T) {
	tier.Slow(t)
	files, err := filepath.Glob("testdata/exercises/*")
	if err != nil || len(files) == 0 {
		t.Fatalf("no answers found; %v", err)
	}
	graded := tier.Sample(t, 3, alternativeAnswers, "alternatives")
	for _, file := range files {
		name := strings.TrimSuffix(filepath.Base(file), ".star")
		if slices.Contains(alternativeAnswers, name) && !slices.Contains(graded, name) {
			continue
		}
		t.Run(filepath.Base(file), func(t *testing.T) {
			t.Parallel()
			lesson, rest, _ := strings.Cut(filepath.Base(file), ".")
			grade, _, _ := strings.Cut(rest, "-")
			want, ok := map[string]Status{"right": Pass, "wrong": Fail, "inconclusive": Inconclusive}[grade]
			code, err := os.ReadFile(file)
			if err != nil || !ok {
				t.Fatalf("want a readable file named LESSON.GRADE-NAME.star; %v", err)
			}
			_, feedback, _ := strings.Cut(string(code), "# Feedback: ")
			feedback, _, _ = strings.Cut(feedback, "\n")
			out := gradeAnswer(t, lesson, string(code))
			if verdict := out.Verdict(out.Plan); out.Status() != want || !strings.Contains(verdict, feedback) {
				t.Fatalf("got %s\nwant %s %s", verdict, want.Label(), feedback)
			}
			if stage := stageComment.FindSubmatch(code); stage != nil && strconv.Itoa(slices.Index(out.Stages, Fail)+1) != string(stage[1]) {
				t.Errorf("the stages are graded %v, want stage %s to fail", out.Stages, stage[1])
			}
			if rescued := out.Rescue != nil; want == Pass && rescued != strings.Contains(string(code), "only a timer") {
				t.Errorf("got a run that only a timer rescues: %v", rescued)
			}
			if want == Pass {
				checkParentNote(t, out, string(code))
				checkEnsembleNote(t, out, string(code))
				checkNoRestartNote(t, out)
			}
			if want == Fail {
				// A run that halts at a runtime error cannot be saved, so it has no link.
				if _, err := out.Mistake.Run.Link(0); err != nil && out.Mistake.Kind != RuntimeError || out.Property == "" {
					t.Errorf("want a property and a link to the counterexample; got %q, %v", out.Property, err)
				}
				checkAnswerBoard(t, out.Mistake, string(code))
			}
		})
	}
}

var explanationComment = regexp.MustCompile(`(?m)^# Explanation: (.*)$`)

// checkAnswerBoard checks the board of a wrong answer against its trace and its "# Explanation:" comments. Each entry of
// the log is searched as "LINE: TEXT".
func checkAnswerBoard(t *testing.T, f *Counterexample, code string) {
	t.Helper()
	b := f.Board()
	checkBoard(t, f)
	text := b.Headline + " " + b.Cause
	for _, e := range b.Log {
		text += "\n" + strconv.Itoa(e.Line) + ": " + e.Text
	}
	for _, want := range explanationComment.FindAllStringSubmatch(code, -1) {
		if !strings.Contains(text, want[1]) {
			t.Errorf("the board lacks %q:\n%s", want[1], text)
		}
	}
	if !slices.ContainsFunc(f.Run.Plan.Processes, func(name string) bool { return strings.Contains(b.Headline, name) }) {
		t.Errorf("the headline %q does not say what happened to which client", b.Headline)
	}
	if f.Run.Plan.Processes[0] != "c1" && !strings.Contains(code, "# Needs names") {
		t.Errorf("the clients are %v, want c1 and so on", f.Run.Plan.Processes)
	}
}

func TestOnlyEqualWorkloadsShareASearch(t *testing.T) {
	trials := fixture.LessonPlan(t, "harden").Trials()
	var repeated []scenarios.GoalProperty
	for i, trial := range trials {
		if slices.ContainsFunc(trials[:i], func(earlier scenarios.Trial) bool { return hasSameSearch(earlier, trial) }) {
			repeated = append(repeated, trial.Property)
		}
	}
	if want := []scenarios.GoalProperty{scenarios.NoHerd, wakeup}; !slices.Equal(repeated, want) {
		t.Errorf("the trials of %v repeat an earlier search, want %v", repeated, want)
	}
}
