package player

import (
	"bytes"
	"errors"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"lockstep/internal/check"
	"lockstep/internal/course/exercise"
	"lockstep/internal/repotest/fixture"
	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
	"lockstep/trace"
)

func init() { checkTimeout = time.Hour } // verdicts must not depend on machine speed

// submit replaces the lock code and runs it.
func (d *driver) submit(code string) *driver {
	d.t.Helper()
	if err := os.WriteFile(d.press("E", "esc", "esc").lockFile(), []byte(code), 0o644); err != nil {
		d.t.Fatal(err)
	}
	return d.press("E", "ctrl+s")
}

// expectResult asserts that the screen shows a verdict with the given result, and none of the player's own run.
func (d *driver) expectResult(want exercise.Result) *driver {
	d.t.Helper()
	s := d.m.visibleVerdict()
	if s == nil || s.Result != want {
		d.t.Fatalf("want a verdict that is %q:\n%s", want, d.screen())
	}
	_, sign := resultStyle(d.m.look, want)
	if headline, _, _ := strings.Cut(s.Headline, "\n"); !strings.Contains(words(d.screen()), words(headline)) {
		d.t.Fatalf("the headline %q is not whole:\n%s", headline, d.screen())
	}
	if !startsLine(d.screen(), sign) {
		d.t.Fatalf("no line starts with %q:\n%s", sign, d.screen())
	}
	return d.expectAbsent("╭ why", "╭ summary", "  step ")
}

// startsLine reports whether a word is the first of a line, inside any frame.
func startsLine(screen, word string) bool {
	return strings.Contains(screen, "\n "+word+" ") || strings.Contains(screen, "\n│ "+word+" ")
}

// Package check grades the solution of every exercise.
func TestEveryExerciseCanBeSolved(t *testing.T) {
	tier.Slow(t)
	answers := fixture.Answers(t)
	var lessons []string
	for _, a := range answers {
		lessons = append(lessons, a.Lesson)
	}
	lessons = append(tier.Sample(t, 3, slices.Compact(lessons), "solved"), "last-check") // its run ends with a late write
	var d *driver
	for _, a := range answers {
		if !slices.Contains(lessons, a.Lesson) {
			continue
		}
		if !a.Correct { // the solution follows in the same session
			d, _ = openEditable(t, a.Lesson)
			d.m.SetSize(80, 24)
			d.press("G", "m").submit(a.Code).expectResult(exercise.Failed).expectBoard()
		} else {
			d.press("m").submit(a.Code).expectResult(exercise.Passed).expectAbsent("✗")
		}
		summary := uitest.Plain(strings.Join(d.press("esc", "G").m.renderBottomOverlay(), "\n"))
		if d.m.Solved() != a.Correct || d.m.task().hasOpenExercise() == a.Correct || strings.Contains(summary, strings.ToUpper(d.m.currentBranch().rec.Plan.Card.Term)) {
			t.Errorf("%s: solved = %v, want %v and a summary of the edited run:\n%s", a.Lesson, d.m.Solved(), a.Correct, summary)
		}
		ending := "no client was left waiting"
		if (a.Lesson == "last-check" || a.Lesson == "harden") && len(d.m.Recording().Result.Waiting) == 0 { // the lesson ends with a late write
			ending = "the account rejected c1's fencing token"
		}
		if a.Correct && !strings.Contains(strings.ToLower(words(summary)), words(ending)) {
			t.Errorf("%s: the solution did not run to completion:\n%s", a.Lesson, summary)
		}
		d.expect("V verdict").expectAbsent("Fixed")
	}
}

func solveDeadlockExercise(t *testing.T) *driver {
	d, _ := openEditable(t, "crash-persistent")
	return d.submit(strings.ReplaceAll(d.m.currentBranch().rec.Plan.Recipe.Inlined(), "PERSISTENT", "EPHEMERAL"))
}

// A right answer is accepted even if the lesson's script does not suit it.
func TestUnusualAnswersAreFixes(t *testing.T) {
	const poll = "def acquire(my):\n    while not create(\"mutex\", EPHEMERAL):\n        pause(500)\n\ndef release(my):\n    delete(\"mutex\")\n"
	const ttl = "load(\"redis.star\", \"acquire\", \"release\")\nservice = \"redis\"\n"
	for _, test := range []struct{ lesson, code, note string }{
		{"crash-persistent", poll, "this lock polls"},
		{"gone-before-watch", poll, "this lock polls"},
		{"redis-stale-lock", ttl, "passes this exercise"},
	} {
		d, _ := openEditable(t, test.lesson)
		d.m.SetSize(200, 40)
		d.submit(test.code).expectResult(exercise.Passed)
		if !d.shows(test.note) {
			d.press("d").expect(test.note)
		}
		if !d.m.Solved() {
			t.Errorf("%s: the answer did not solve the exercise", test.lesson)
		}
	}
}

func TestFixedRunCanBeReopened(t *testing.T) {
	rec := solveDeadlockExercise(t).m.Recording()
	if len(rec.Result.Acquired) != 4 {
		t.Fatalf("acquired = %v, want all four clients", rec.Result.Acquired)
	}
	var file, scenario bytes.Buffer
	link, err := rec.Link(0)
	if err := errors.Join(err, rec.SaveTrace(&file), rec.Save(&scenario)); err != nil {
		t.Fatal(err)
	}
	linked, _, linkErr := scenarios.OpenLink(t.Context(), link, nil)
	released, _, releasedErr := scenarios.OpenLink(t.Context(), strings.Replace(link, "+adapt", "", 1), nil)
	saved, traceErr := scenarios.OpenTrace(&file)
	s, err := scenarios.Parse("saved.yaml", scenario.Bytes())
	if err := errors.Join(linkErr, releasedErr, traceErr, err); err != nil {
		t.Fatal(err)
	}
	for name, other := range map[string]*scenarios.Recording{"link": linked, "scenario": uitest.RecordScenario(t, s)} {
		if at, differ := trace.Difference(rec.Trace, other.Trace); differ {
			t.Errorf("the %s differs at event %d", name, at)
		}
	}
	if _, err := saved.OptionsAt(t.Context(), 20); err != nil {
		t.Errorf("cannot branch from the saved trace: %v", err)
	}
	openRecording(t, saved, Options{NoQuiz: true}).press("G").expectResult(exercise.Passed).press("esc", "G").expectAbsent("DEADLOCK")
	openRecording(t, released, Options{NoQuiz: true}).press("G").expectResult(exercise.Passed).press("esc", "G").expect("still held by c2").expectAbsent("DEADLOCK")
}

func TestInconclusiveCheckIsNotAFix(t *testing.T) {
	rec := solveDeadlockExercise(t).m.Recording()
	cut, err := check.Exercise(t.Context(), rec.Plan, check.Options{})
	if err != nil {
		t.Fatal(err)
	}
	cut.Complete = false // as if the search had reached a limit
	for _, v := range []*checkResult{{LockVerdict: cut, rec: rec}, {err: errors.New("unsupported"), rec: rec}} {
		d := openRecording(t, rec, Options{NoQuiz: true})
		d.update(v)
		d.expectResult(exercise.Inconclusive).press("esc", "G", "V").expectResult(exercise.Inconclusive)
		if d.m.Solved() {
			t.Error("an inconclusive check solved the exercise")
		}
	}
}

func TestFailingAcquireIsNotAFix(t *testing.T) {
	for acquire, want := range map[string]string{
		`fail("never")`: "No client acquired the lock",
		`create("lock-node", EPHEMERAL) or fail("busy")`: "c2 stopped: busy",
	} {
		d, _ := openEditable(t, "crash-persistent")
		d.submit("def acquire(my):\n    " + acquire + "\n\ndef release(my):\n    delete(\"lock-node\")\n")
		d.expectResult(exercise.Failed).press("esc", "G").expectWhole(want)
		if d.m.Solved() {
			t.Errorf("%s solved the exercise", acquire)
		}
	}
}

func TestFixAfterHintsAndCounterexample(t *testing.T) {
	d, _ := openEditable(t, "crash-persistent")
	d.m.SetSize(minWidth, minHeight)
	code := d.m.Recording().Plan.Recipe.Inlined()
	d.submit(code+"\n# still wrong\n").expectResult(exercise.Failed).press("h", "h", "h").expect("EPHEMERAL").expectBoard().press("p")
	if !d.m.currentBranch().isCounterexample {
		t.Fatalf("p did not open the counterexample:\n%s", d.screen())
	}
	d.submit(strings.ReplaceAll(code, "PERSISTENT", "EPHEMERAL")).expectResult(exercise.Passed)
	if got := d.m.Recording().Result.Acquired; len(got) != 4 {
		t.Errorf("acquired = %v, want the lesson's four clients", got)
	}
}
