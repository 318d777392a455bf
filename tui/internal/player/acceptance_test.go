package player

import (
	"strings"
	"testing"
)

// A user who presses only → learns within ten steps which client c2 waits for.
func TestPredecessorIsExplainedEarly(t *testing.T) {
	d := openLesson(t, "queue", Options{})
	for range 10 {
		d.press("right")
		if strings.Contains(flatten(d.screen()), "c2 watches its predecessor, c1's lock-0.") {
			return
		}
	}
	t.Fatalf("not explained within ten steps:\n%s", d.screen())
}

// flatten returns a screen as a single line of words, without vertical borders.
func flatten(screen string) string {
	return strings.Join(strings.FieldsFunc(screen, func(c rune) bool { return strings.ContainsRune(" \n│", c) }), " ")
}

// Crashing the holder creates a branch that shows the session's countdown, its expiry, the notification of the next
// waiter and the new holder. The original run is unchanged.
func TestHolderCrash(t *testing.T) {
	d := openLesson(t, "queue", Options{NoQuiz: true}, "n", "2")
	d.m.SetSize(100, 36)
	for !strings.Contains(d.screen(), "○ c2") || !strings.Contains(d.screen(), "waits for c1") {
		d.press("right")
	}
	before := d.content()
	d.press("f").selectMove("c crash c1").press(" ").expect("c1's session expires", "c2 acquires").press("enter").expect("New branch: crash c1.")

	// The screen shows the session's remaining time.
	d.expect("lock-0  crashed, 5.99 s left").press("right").expect("c1's session expires").press("left").expect("5.99 s left")

	expired, notified := false, false
	for range 200 {
		screen := d.screen()
		expired = expired || strings.Contains(screen, "c1's session expires")
		notified = notified || expired && strings.Contains(screen, "Deleted lock-0")
		if notified && strings.Contains(screen, "● c2") {
			break
		}
		d.press(">")
	}
	if !expired || !notified {
		t.Errorf("expired %v, notified %v", expired, notified)
	}
	d.expect("● c2")

	d.press("b", "up", "enter", "x")
	if d.content() != before {
		t.Errorf("the original run changed:\n%s\nwant\n%s", d.screen(), before)
	}
}
