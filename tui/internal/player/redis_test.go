package player

import (
	"strings"
	"testing"

	"lockstep/internal/repotest/uitest"
	"lockstep/trace"
)

// The > key skips failed retries. It stops only at new events and at the ends of steps.
func TestEventSteppingSkipsRetries(t *testing.T) {
	d := openRecording(t, uitest.RecordEdition(t, "redis-lock", 1), Options{NoQuiz: true})
	steps := 0
	for ; !d.m.currentBranch().atEnd(); steps++ {
		d.press(">")
		if e := d.m.currentBranch().cursor.At(d.m.currentBranch().eventCount() - 1); d.m.currentBranch().rec.Repeats(&e) && d.m.currentBranch().steps.at(d.m.currentBranch().stepIndex()).End != d.m.currentBranch().eventCount() {
			t.Fatalf("stopped at event %d, which only repeats others", e.N)
		}
		if steps > 100 {
			t.Fatal("the run did not end within 100 key presses")
		}
	}
	if steps < 30 {
		t.Errorf("only %d steps", steps)
	}
	d.press("<", "<")
	if e := d.m.currentBranch().cursor.At(d.m.currentBranch().eventCount() - 1); e.Msg.Op != trace.Command("EVAL") {
		t.Errorf("back at %v", e.Msg)
	}
}

// For a Redis lock, the panes show keys and leases.
func TestRedisPanes(t *testing.T) {
	d := openRecording(t, uitest.RecordEdition(t, "redis-lock", 1), Options{NoQuiz: true})
	d.m.SetSize(largestSmallWindow())
	d.expect("a lock is a key", "╭ keys").expectAbsent("╭ leases", "╭ znodes")
	d.stepUntil("crash c2")
	d.expect("╭ leases", "c2 crashed").expectAbsent("╭ sessions").focus(sessionsPane).expectInHelp("This pane: leases").focus(znodesPane).expectInHelp("This pane: keys")
	d = openLesson(t, "redlock", Options{NoQuiz: true})
	d.m.SetSize(110, 36)
	d.stepUntil("● hold")
	d.expect("╭ keys", "r1 lock c1#1", "r5 down")
}

// stepUntil advances until text is on the screen.
func (d *driver) stepUntil(text string) *driver {
	d.t.Helper()
	for !strings.Contains(d.screen(), text) {
		d.press("right")
		if d.m.currentBranch().atEnd() {
			d.t.Fatalf("%q is never on the screen:\n%s", text, d.screen())
		}
	}
	return d
}

// An expired database row stays visible and is marked as expired. The glossary uses database terms.
func TestExpiredRow(t *testing.T) {
	d := openLesson(t, "table", Options{NoQuiz: true}, "fixed", "true")
	d.stepUntil("c2's lease expires")
	d.expect("◀ expired").expectAbsent("renewed", "forever", "never expires")
	d.m.SetSize(100, 60)
	d.press("i").expect("• row: ").expectAbsent("Redis", "time to live (TTL):")
}
