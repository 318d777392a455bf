package player

import (
	"bytes"
	"errors"
	"os"
	"strings"
	"testing"
	"time"

	"lockstep/check"
	"lockstep/internal/repotest/exercisetest"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/tui/uitest"
)

func init() { checkTimeout = time.Hour } // verdicts must not depend on machine speed

// submit replaces the lock code and runs it.
func (d *driver) submit(code string) *driver {
	d.t.Helper()
	if err := os.WriteFile(d.press("E", "esc").lockFile(), []byte(code), 0o644); err != nil {
		d.t.Fatal(err)
	}
	return d.press("E", "ctrl+s")
}

// bottomText returns the text of the verdict or summary below the panes.
func (d *driver) bottomText() string {
	return uitest.Plain(strings.Join(d.m.renderBottomOverlay(), "\n"))
}

func TestEveryExerciseCanBeSolved(t *testing.T) {
	var d *driver
	for _, a := range exercisetest.Answers(t) {
		if !a.Correct { // the solution follows in the same session
			d, _ = openEditable(t, a.Lesson)
			d.m.SetSize(80, 24)
			d.press("G")
		}
		a.Check(t, d.press("m").submit(a.Code).bottomText())
		summary := d.press("esc", "G").bottomText()
		a.Check(t, summary)
		if d.m.Solved() != a.Correct || d.m.hasOpenExercise() == a.Correct || strings.Contains(summary, strings.ToUpper(d.m.currentBranch().rec.Plan.Card.Term)) {
			t.Errorf("%s: solved = %v, want %v and a summary of the edited run:\n%s", a.Lesson, d.m.Solved(), a.Correct, summary)
		}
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
		{"redis-stale-lock", ttl, "does not count"},
	} {
		d, _ := openEditable(t, test.lesson)
		d.m.SetSize(200, 40)
		d.submit(test.code).expect("✓ Fixed.", test.note)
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
	openRecording(t, saved, Options{NoQuiz: true}).press("G").expect("✓ Fixed.").expectAbsent("DEADLOCK")
	openRecording(t, released, Options{NoQuiz: true}).press("G").expect("✓ Fixed.", "still held by c2").expectAbsent("DEADLOCK")
}

func TestInconclusiveCheckIsNotAFix(t *testing.T) {
	rec := solveDeadlockExercise(t).m.Recording()
	cut, err := check.Exercise(t.Context(), rec.Plan, check.Options{})
	if err != nil {
		t.Fatal(err)
	}
	cut.Complete = false // as if the search had reached a limit
	for _, v := range []*verdict{{Outcome: cut, rec: rec}, {err: errors.New("unsupported"), rec: rec}} {
		d := openRecording(t, rec, Options{NoQuiz: true})
		d.update(v)
		d.expect("? Fix not confirmed.").press("esc", "G").expect("? Fix not confirmed.")
		if d.m.Solved() {
			t.Error("an inconclusive check solved the exercise")
		}
	}
}

func TestFailingAcquireIsNotAFix(t *testing.T) {
	for acquire, want := range map[string]string{
		`fail("never")`: "No client acquired the lock",
		`create("lock-node", EPHEMERAL) or fail("busy")`: "stopped with an error",
	} {
		d, _ := openEditable(t, "crash-persistent")
		d.submit("def acquire(my):\n    "+acquire+"\n\ndef release(my):\n    delete(\"lock-node\")\n").press("esc", "G")
		d.expect("✗ Not fixed.", want)
		if d.m.Solved() {
			t.Errorf("%s solved the exercise", acquire)
		}
	}
}

func TestFixAfterHintsAndCounterexample(t *testing.T) {
	d, _ := openEditable(t, "crash-persistent")
	d.m.SetSize(minWidth, minHeight)
	code := d.m.Recording().Plan.Recipe.Inlined()
	d.submit(code+"\n# still wrong\n").expect("✗ Not fixed.").press("h", "h", "h").expect("EPHEMERAL").press("enter")
	if !d.m.currentBranch().isCounterexample {
		t.Fatalf("Enter did not open the counterexample:\n%s", d.screen())
	}
	d.submit(strings.ReplaceAll(code, "PERSISTENT", "EPHEMERAL")).expect("✓ Fixed.")
	if got := d.m.Recording().Result.Acquired; len(got) != 4 {
		t.Errorf("acquired = %v, want the lesson's four clients", got)
	}
}
