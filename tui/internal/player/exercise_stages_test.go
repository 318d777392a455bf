package player

import (
	"cmp"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/course"
	"lockstep/internal/course/exercise"
	"lockstep/internal/repotest/fixture"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
	"lockstep/tui/internal/textedit"
)

// answer replaces the text in the open editor and runs it.
func (d *driver) answer(code string) *driver {
	d.t.Helper()
	d.m.overlay.(*editor).area.Set(code, textedit.Position{})
	return d.press("ctrl+s")
}

func TestOwnLockFromEmptyFile(t *testing.T) {
	tier.Slow(t)
	d, _ := openEditable(t, "own-lock")
	d.m.SetSize(80, 24)
	d.run(d.m.Init())
	d.expect("Task: Write a fair lock", "ctrl+f functions").expectAbsent("lock-node")
	d.press("ctrl+f").expect("by_number(names, prefix)").press("pgdown", "pgdown", "pgdown").expect("attempt(function", "LOST", "give_up(my)", "unique()").press("esc")
	d.press("ctrl+s").expect("missing function acquire(my)").press("ctrl+end").typeText("def")
	if text := d.editorText(); !strings.HasSuffix(text, "\ndef") {
		t.Errorf("typing does not continue below the comment: %q", text)
	}

	solution := d.m.Recording().Plan.Exercise.Solution.Inlined()
	d.press("ctrl+g").expect("Hint 1 of 3: Keep a queue")
	d.answer(strings.Replace(solution, "queue[at - 1]", "queue[0]", 1))
	const stages = "1 ✓  2 ✓  3 ✗  4 -  5 -   Stage 3: No herd or missed wakeup"
	reason := d.expectResult(exercise.Failed).expect(stages).m.visibleVerdict().Headline
	d.press("E").expect(stages, reason[:20]).press("ctrl+s") // the editor repeats the reason
	d.press("h").expect("Hint 1 of 3: A release should wake").press("p").expect("counterexample", "V verdict")
	d.press("E").expect(stages, "Hint 1 of 3: A release should wake").expectAbsent("Keep a queue")
	if d.m.Solved() {
		t.Error("solved before the last stage")
	}
	d.answer(solution).expectResult(exercise.Passed).expect("passes all 5 stages")
	if !d.m.Solved() {
		t.Error("not solved by the solution")
	}
}

func TestEditorReturnsToTheLastEdit(t *testing.T) {
	d, _ := openEditable(t, "crash-persistent")
	d.m.opts.Item = course.Find("fix.crash-persistent")
	d.run(d.m.Init())
	d.press("down", "end").typeText(" # first").press("ctrl+s").expectResult(exercise.Failed)
	if text := d.press("esc").typeText(" and second").editorText(); !strings.Contains(text, "# first and second") {
		t.Errorf("typing does not continue at the last edit:\n%s", text)
	}
}

func TestExercisesOpenAtTheirBug(t *testing.T) {
	elsewhere := map[string]string{"downgrade": "release", "read-write-deadlock": "in_the_way"}
	for _, a := range fixture.Answers(t) {
		if !a.Correct || a.Lesson == "own-lock" {
			continue
		}
		d, _ := openEditable(t, a.Lesson)
		d.m.SetSize(80, 24)
		d.run(d.m.openExercise())
		want := "def " + cmp.Or(elsewhere[a.Lesson], "acquire")
		if firstRow := strings.Split(d.screen(), "\n")[2]; !strings.Contains(firstRow, want) {
			t.Errorf("%s does not open at %s:\n%s", a.Lesson, want, d.screen())
		}
		for _, line := range d.m.Recording().Plan.Recipe.Listing() {
			if strings.HasPrefix(line.Comment, "# bug:") && !strings.Contains(words(d.screen()), words(line.Code[:min(len(line.Code), 60)])) {
				t.Errorf("%s hides %q:\n%s", a.Lesson, line.Code, d.screen())
			}
		}
	}
}

// The cleanup that the solution of second-try shows must do for the last chapter, even after a plain create.
func TestCleanupOfSecondTrySolvesOwnLock(t *testing.T) {
	solution := uitest.Record(t, "second-try").Plan.Exercise.Solution.Inlined()
	plain := regexp.MustCompile(`attempt\(create, (.*), parents = True\)`).ReplaceAllString(solution, "create($1)")
	if plain == solution {
		t.Fatalf("no create to replace in:\n%s", solution)
	}
	d, _ := openEditable(t, "own-lock")
	d.run(d.m.Init())
	d.answer(plain).expectResult(exercise.Passed).expect("passes all 5 stages")
}

func TestOpenExerciseReportsSuccess(t *testing.T) {
	d, _ := openEditable(t, "crash-persistent")
	d.m.opts.Item = course.Find("fix.crash-persistent")
	d.run(d.m.Init())
	starter := d.editorText()
	d.press("esc", "esc").expect("Fix the lock", "enter edit code").press("enter")
	d.answer(starter).expectResult(exercise.Failed).press("enter")
	if len(d.sent) > 0 {
		t.Errorf("sent %v for a wrong answer", d.sent)
	}
	d.answer(strings.ReplaceAll(starter, "PERSISTENT", "EPHEMERAL")).expectResult(exercise.Passed).expect("enter ▸ continue the course", "e edit")
	d.press("d").expect("Also checked").press("esc")
	fixed := d.press("E").editorText()
	d.answer(strings.Replace(fixed, "EPHEMERAL", "!EPHEMERAL", 1)).expectError(2).expectAbsent("continue")
	d.press("enter").typeText("?").expect("?!EPHEMERAL") // the cursor is at the error
	d.answer(fixed).expectResult(exercise.Passed).press("E", "ctrl+s").expectResult(exercise.Passed).press("enter")
	if !slices.Equal(d.sent, []tea.Msg{course.Continue{}}) {
		t.Errorf("sent %v, want one Continue:\n%s", d.sent, d.screen())
	}
}

// An external editor cannot show the task or the reference, so the player shows them first.
func TestOpenExerciseWithExternalEditor(t *testing.T) {
	d := openLesson(t, "own-lock", Options{NoQuiz: true, Locks: t.TempDir(), Editor: "vi"})
	d.run(d.m.Init())
	d.expect("Write a fair lock", "r to list").press("r").expect("create(name, mode)").press("esc").expect("E edit code")
}

// storedAnswer returns one of the grader's test answers.
func storedAnswer(t *testing.T, name string) string {
	t.Helper()
	code, err := os.ReadFile("../../../internal/check/testdata/exercises/" + name + ".star")
	if err != nil {
		t.Fatal(err)
	}
	return string(code)
}

func TestPassOfHardenStatesItsLimits(t *testing.T) {
	tier.Slow(t)
	d, _ := openEditable(t, "harden")
	d.m.SetSize(80, 24)
	d.run(d.m.openExercise())
	d.answer(storedAnswer(t, "harden.right-czxid")).expectResult(exercise.Passed).expect("passes all 8 stages", "The search used one server")

	d.press("e").answer(fixture.NoticeLostZnode(storedAnswer(t, "harden.right-find-without-sync"))).expectResult(exercise.Passed)
	d.expect("The search used one server", "Call sync()").press("b").expect("had not yet applied its write")
}

func TestPassCountsSeveralNotes(t *testing.T) {
	tier.Slow(t)
	d, _ := openEditable(t, "harden")
	d.m.SetSize(80, 24)
	d.run(d.m.openExercise())
	d.answer(storedAnswer(t, "harden.right-find-without-sync")).expectResult(exercise.Passed)
	d.expect("The search used one server", "2 weaknesses outside the stages. Press d")
	d.press("d").expect("continues in a new session", "Call sync()")
}
