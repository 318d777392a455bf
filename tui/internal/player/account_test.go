package player

import (
	"strings"
	"testing"

	"lockstep/scenarios"
)

// A user who presses only → and Enter sees the amount lost to a stale write, and then sees fencing prevent the loss.
// This holds at 80x24 for both ZooKeeper and Redis.
func TestLostUpdateIsVisible(t *testing.T) {
	for _, service := range []string{"zookeeper", "redis"} {
		d := openLesson(t, "gc-pause", Options{NoQuiz: true}, "service", service)
		d.m.SetSize(80, 24)
		d.stepUntil("╭ account").expect("╭ queue", "  balance 100 ", "c1  read 100 ").expectAbsent("✗ balance")
		d.stepUntil("balance 120").expect("c2  read 100, wrote 120").expectAbsent("✗ balance", "is lost")
		d.stepUntil("✗ balance 150, should be 170").expect("✗ c2  wrote 120; 20 is lost")
		if text := flatten(d.screen()); !strings.Contains(text, "the balance should be 170.") {
			t.Errorf("the explanation omits the lost update:\n%s", d.screen())
		}
		d.press("end").expect("╭ FENCING", "✗ balance 150, should be 170",
			"Without fencing: rejected writes 0, balance 150, amount lost 20", "   With fencing: rejected writes 1, balance 120, amount lost  0",
			"enter run again with fenced=true").expectAbsent(" e run with")
		d.press("e").press("enter")
		if len(d.sent) != 1 {
			t.Fatalf("Enter leads to %v", d.sent)
		}
		rec, err := scenarios.Record(t.Context(), d.sent[0].(Continue).Plan, 1, nil, nil)
		if err != nil {
			t.Fatal(err)
		}
		d = openRecording(t, rec, Options{NoQuiz: true})
		d.m.SetSize(80, 24)
		d.stepUntil("c1  rejected: old token").expect("  balance 120 ", "c2  read 100, wrote 120").expectAbsent("✗ balance", "is lost")
		d.press("end").expect("   With fencing: rejected writes 1, balance 120, amount lost  0", "e run with fenced=false")
	}
}

// The account pane stays visible next to other panes until the user closes it. A run without an account does not show
// it.
func TestAccountStaysVisible(t *testing.T) {
	d := openLesson(t, "gc-pause", Options{NoQuiz: true})
	d.m.SetSize(80, 24)
	d.stepUntil("╭ account").focus(znodesPane).expect("╭ ▸ znodes", "╭ account", "╭ queue")
	d.focus(accountPane).expect("╭ ▸ account", "╭ queue").expectInHelp("This pane: account", "the resource that the lock protects.")
	d.press("esc").expectAbsent("╭ account").expect("╭ queue").focus(accountPane).focus(mainPane).expect("╭ account").focus(accountPane)
	d.m.SetSize(60, 18)
	d.expect("╭ ▸ account", "balance 100")
	openLesson(t, "queue", Options{NoQuiz: true}).press("end").expectAbsent("╭ account")
}
