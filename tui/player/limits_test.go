package player

import "testing"

func TestLimitsAreOneKeyAway(t *testing.T) {
	d := openLesson(t, "herd", Options{NoQuiz: true})
	d.press("!").expect("Limits of this lock", "lost request                ✗ a client waits forever", "queue-marked survives a lost reply")
	d.press("end").expect("lockstep check herd --all-faults")
	d.press("!", "G").press("!").expect("Limits of this lock").press("esc").expect("HERD EFFECT")

	openLesson(t, "predecessor-died", Options{NoQuiz: true}).press("!").expect("No test results are stored for this code.")
	openLesson(t, "predecessor-died", Options{NoQuiz: true}, "fixed", "true").press("!").expect("Worst result for queue")
	openLesson(t, "election", Options{NoQuiz: true}).press("!").expect("Worst result for queue")
}
