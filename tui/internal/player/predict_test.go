package player

import (
	"slices"
	"strings"
	"testing"

	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
)

// After an answer, the run continues, and the result appears at the step that reveals it.
func TestCorrectPrediction(t *testing.T) {
	d := openLesson(t, "queue", Options{}, "n", "3")
	d.press("n", "n").expect("what do you think?", "Suppose that the last client is the fastest. When c1 releases the lock,", "which client gets it", "1  any of them", "2  c2")
	d.press("2", "enter").expectAbsent("what do you think?").expect("c1 releases").expectAbsent("You answered")
	d.press("right").expect("c2 has the lowest sequence number, 1. c2 now holds the", "✓ Correct: “c2”.", "Only the client that watches c1's znode is notified", "1 of 1 correct")
	d.press("right").expectAbsent("You answered")
	d.press("end").expect("Correct predictions: 1 of 1.")
	d.press("g", "n", "n").expectAbsent("what do you think?")
	d.press("p").expect("There is no open question at this step.")
}

func TestWrongPrediction(t *testing.T) {
	d := openLesson(t, "queue", Options{}, "n", "3")
	for d.m.overlay == nil {
		d.press("right")
	}
	d.press("enter").expectAbsent("what do you think?").press("right")
	d.expect("✗ You answered “any of them”. Correct answer: “c2”.", "Only the client that watches")
	d.press("G").expect("Correct predictions: 0 of 1.")
}

// A postponed question can be answered until the run reveals the answer.
func TestPostponedPrediction(t *testing.T) {
	d := openLesson(t, "queue", Options{}, "n", "3")
	d.press("p").expect("There is no open question at this step.")
	d.press("n", "n", "esc").expect("Press p to return to the question.").press("right").expectAbsent("what do you think?")
	d.press("p").expect("what do you think?", "2  c2").press("down", "enter").expectAbsent("what do you think?")
	d.expect("✓ Correct: “c2”.")

	d = openLesson(t, "queue", Options{}, "n", "3")
	d.press("n", "n", "esc", "right", "right").expect("? The answer is “c2”.").expectAbsent("quiz ")
	d.press("p").expect("There is no open question at this step.")
}

func TestNoQuiz(t *testing.T) {
	d := openLesson(t, "queue", Options{NoQuiz: true}, "n", "3")
	for !d.m.currentBranch().atEnd() {
		d.press("right").expectAbsent("what do you think?")
	}
	d.expectAbsent("quiz ")
}

func TestFreeTextPrediction(t *testing.T) {
	rec := *uitest.Record(t, "queue", "n", "3")
	rec.Questions = append([]scenarios.AskedQuestion(nil), rec.Questions...)
	q := *rec.Questions[0].Question
	q.Choices = nil
	rec.Questions[0].Question = &q
	d := openRecording(t, &rec, Options{})
	d.press("n", "n", "enter").expect("what do you think?").press("C", "2", "enter", "right").expect("✓ Correct: “c2”.")
}

// If the choices are numbers, a digit is the answer itself rather than a position in the list.
func TestNumbersAsChoices(t *testing.T) {
	d := openLesson(t, "herd", Options{})
	for d.m.overlay == nil {
		d.press("right")
	}
	d.press("8", "enter", "right", "right").expect("✓ Correct: “8”.")
}

// The step after a question shows an event, rather than only the passage of time.
func TestStepAfterQuestionShowsEvent(t *testing.T) {
	tier.Slow(t)
	for _, lesson := range scenarios.Names() {
		d := openLesson(t, lesson, Options{})
		for !d.m.currentBranch().atEnd() {
			d.press("right")
			if d.m.overlay == nil {
				continue
			}
			d.press("enter")
			if _, ok := d.m.tree.scriptedFault(); ok {
				d.expect("Your turn").press("right")
			}
			if text := d.m.explanation.Text(d.m.moment()); strings.HasPrefix(text, "?") {
				t.Errorf("%s: after the question nothing is new: %s", lesson, text)
			}
		}
	}
}

// Injecting the scripted fault continues the same run, and any other fault creates a branch.
func TestInjectScriptedFault(t *testing.T) {
	d := openLesson(t, "crash-persistent", Options{NoQuiz: true})
	d.expect("Your turn: press f, then c, to inject “crash c1”.")
	d.press("f").expect("▸ c crash c1").press("c").expect("c1 crashes").expectAbsent("Your turn")
	if len(d.m.tree.branches) != 1 {
		t.Errorf("there are %d branches", len(d.m.tree.branches))
	}
	d.press("left").expect("Your turn").press("f", "p").expect("c1 pauses")
	if len(d.m.tree.branches) != 2 {
		t.Errorf("another fault leaves %d branches", len(d.m.tree.branches))
	}
	d.press("left").expect("step 1/").expectAbsent("Your turn") // the next fault is the user's own
}

// Whenever the player invites the user to inject a fault, the suggested keys inject it without creating a branch.
func TestEveryScriptedFaultCanBeInjected(t *testing.T) {
	tier.Slow(t)
	faults := 0
	for _, lesson := range scenarios.Names() {
		d := openLesson(t, lesson, Options{NoQuiz: true})
		for step := range d.m.currentBranch().steps.count() {
			d.m.currentBranch().seekStep(step)
			f, ok := d.m.tree.scriptedFault()
			if !ok {
				continue
			}
			faults++
			d.press("f", f.Kind.Spec().Key)
			if len(d.m.tree.branches) != 1 || d.m.currentBranch().stepIndex() != step+1 {
				t.Errorf("%s, step %d: f and %s do not %v:\n%s", lesson, step+1, f.Kind.Spec().Key, f, d.screen())
				break
			}
		}
	}
	if faults == 0 {
		t.Error("no lesson has a scripted fault")
	}
}

func TestRightArrowSubmitsOnlyASelectedAnswer(t *testing.T) {
	d := openLesson(t, "queue", Options{}, "n", "3").press("n", "n")
	d.press("right").expect("3  c3").expectAbsent("You answered")
	d.press("3", "right", "right").expect("You answered “c3”.")
}

// From an answer until its result, every step says that the answer was taken.
func TestAnswerIsShownUntilItsResult(t *testing.T) {
	waits := 0
	for _, lesson := range []string{"queue", "herd", "crash-ephemeral", "session-expiry", "gc-pause"} {
		d := openLesson(t, lesson, Options{})
		d.m.SetSize(80, 24)
		b := d.m.currentBranch()
		answered := -1
		for range 2 * b.steps.count() {
			if question, isAsking := d.m.overlay.(*quizDialog); isAsking {
				answered = question.index
				d.press("enter")
			} else {
				d.press("right")
			}
			if slices.Contains(b.step.Answers, answered) {
				answered = -1
			}
			switch {
			case d.m.overlay != nil:
			case answered >= 0:
				waits++
				d.expect("Your prediction is ")
			default:
				d.expectAbsent("Your prediction")
			}
		}
	}
	if waits == 0 {
		t.Error("every result follows its question at once")
	}
}
