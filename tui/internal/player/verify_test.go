package player

import (
	"testing"

	"lockstep/internal/course/exercise"
	"lockstep/internal/repotest/tier"
)

// Pressing V checks the lock in the background, and p opens the counterexample in the player.
func TestVerifyLock(t *testing.T) {
	tier.Slow(t)
	d := openLesson(t, "predecessor-died", Options{NoQuiz: true})
	d.m.SetSize(100, 30)
	d.press("V").expectResult(exercise.Failed).expectBoard()
	d.press("esc").expectAbsent("╭ the code").press("V").expectBoard().press("p")
	if d.m.tree.current != 1 {
		t.Fatalf("p has not opened the run:\n%s", d.screen())
	}
	d.press("G").expect("├ counterexample", "COUNTEREXAMPLE")

	d = openLesson(t, "queue", Options{NoQuiz: true}, "n", "100")
	d.m.SetSize(100, 30)
	d.press("V").expectResult(exercise.Passed)

	d = openLesson(t, "redis-lock", Options{NoQuiz: true})
	d.m.SetSize(100, 30)
	d.press("V").expectResult(exercise.Passed)

	d = openLesson(t, "redlock", Options{NoQuiz: true})
	d.m.SetSize(100, 30)
	d.press("V").expectResult(exercise.Inconclusive).expectAbsent("✓")
}

// An exercise asks the user to fix the lock, offers hints and confirms a correct fix.
func TestSolveExercise(t *testing.T) {
	d, _ := openEditable(t, "predecessor-died")
	d.m.SetSize(100, 40)
	d.press("G", "right").expect("m fix this lock").press("m").expect("a client waits until it is first in the queue", "h hint")
	d.press("h").expect("What does a waiter know").press("h", "h").expect("again after each wakeup").expectAbsent("h hint").press("h").expect("again after each wakeup").press("esc")
	change := func(old, by string) {
		d.press("E", "esc", "esc").replace(old, by).press("E", "ctrl+s")
	}
	change("    if at > 0:", "    while at > 0:") // still wrong: the loop reuses a stale list of children
	d.expectResult(exercise.Failed).expectBoard()
	if d.m.Solved() {
		t.Fatalf("a wrong fix solved the exercise:\n%s", d.screen())
	}
	change("wait(departure)", `wait(departure)
        queue = by_number(children(), "lock-")
        at = queue.index(my.place)`)
	d.expectResult(exercise.Passed)
	if !d.m.Solved() {
		t.Errorf("a correct fix did not solve the exercise:\n%s", d.screen())
	}
	d.press("enter", "G", "right").expect("V verdict", "enter next: ").expectAbsent("m fix this lock")

	d = openLesson(t, "predecessor-died", Options{NoQuiz: true}, "fixed", "true")
	d.m.SetSize(100, 40)
	d.press("G", "right").expect("SPURIOUS WAKEUP").expectAbsent("m fix this lock")
}
