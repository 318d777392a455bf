package player

import "testing"

func TestLimitsAreOneKeyAway(t *testing.T) {
	d := openLesson(t, "herd", Options{NoQuiz: true})
	d.press("!").expect("Limits of this lock", "kept short for teaching", "lost request                ✗ a client waits forever")
	d.press("end").expect("queue-marked survives a lost reply", "lockstep check herd")
	d.press("!", "G").press("!").expect("Limits of this lock").press("esc").expect("HERD EFFECT")

	openLesson(t, "predecessor-died", Options{NoQuiz: true}).press("!").expect("No test results are stored for this code.")
	openLesson(t, "predecessor-died", Options{NoQuiz: true}, "fixed", "true").press("!", "end").expect("calls this lock “queue”")
	openLesson(t, "election", Options{NoQuiz: true}).press("!", "end").expect("calls this lock “queue”")
}
