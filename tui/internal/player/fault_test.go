package player

import (
	"slices"
	"strings"
	"testing"

	"lockstep/internal/repotest/uitest"
	"lockstep/trace"
)

// selectMove moves down the open tab of the picker until the selected entry starts with a text.
func (d *driver) selectMove(text string) *driver {
	d.t.Helper()
	p := d.m.overlay.(*picker)
	for range p.tabs[p.tab].entries {
		if !strings.Contains(d.screen(), "▸ "+text) {
			d.press("down")
		}
	}
	return d.expect("▸ " + text)
}

func TestFaultMenu(t *testing.T) {
	d := atFirstHolder(t)
	before, main := d.content(), d.m.currentBranch().rec
	d.press("f").expect("what if …", "[next]", "crash c1", "pause c1")
	d.expectAbsent("Its session", "thinks it")
	d.press("esc").expectAbsent("what if …")
	if d.content() != before {
		t.Error("opening the menu changed the screen")
	}
	d.press("f", "c").expect("New branch: crash c1.")
	// The branch should show the session's countdown, its expiry, the Deleted event and the next holder.
	d.expect("╭ sessions")
	acquires := func(c trace.Change) bool {
		proc, ok := c.(*trace.ProcChange)
		return ok && proc.Acquires()
	}
	var events []string
	b := d.m.currentBranch()
	for n := b.eventCount(); n < b.rec.Trace.Len(); n++ {
		switch e := b.cursor.At(n); {
		case e.Kind == trace.Expired:
			events = append(events, "expired "+b.rec.Trace.Name(e.Peer))
		case e.Kind == trace.Recv && e.Msg.Class == trace.Notice && len(events) == 1:
			events = append(events, "event at "+b.rec.Trace.Name(e.Node))
		case e.Kind == trace.Phase && slices.ContainsFunc(e.Changes, acquires) && len(events) == 2:
			events = append(events, "holds "+b.rec.Trace.Name(e.Node))
		}
	}
	if want := []string{"expired c1", "event at c2", "holds c2"}; !slices.Equal(events, want) {
		t.Errorf("events of the branch = %q, want %q", events, want)
	}
	d.press("end").expect(summaryHeader)
	d.press("b", "up", "enter").expect("Switched to branch “main”.").press("x")
	if d.content() != before || d.m.currentBranch().rec != main {
		t.Error("main has changed")
	}
}

func TestPickMenu(t *testing.T) {
	d := openLesson(t, "queue", Options{NoQuiz: true}, "n", "3")
	d.press("right", "m").expect("choose the next event", "Choose which pending message", "1 ")
	d.press("enter").expect("New branch: c1 → zk first")
	d.press("b").expect("main", "c1 → zk first").press("esc", "end").expect(summaryHeader)
	d.press("g", "f", "m").expect("choose the next event").press("esc").expectAbsent("choose the next event")
	d.press("right", "m", "down").expect("▸ 2 c1 sends a heartbeat").press("enter").expect("New branch: c1's timer first")
	d.press("W").expect("queue-c1s-timer-first.yaml")
}

// The outcome of a fault is hidden until the user asks for it, and is then shown in full.
func TestFaultOutcomeIsShownInFull(t *testing.T) {
	const outcome = "After 4.0 s: c1 disconnects. After 8.0 s: c1's session expires, lock-0 is deleted, c2 acquires the lock, which c1 also thinks it holds."
	for _, size := range [][2]int{{80, 24}, {60, 18}} {
		d := atFirstHolder(t)
		d.m.SetSize(size[0], size[1])
		d.press("f", "right").selectMove("x cut").expect("[c1]", "esc close").expectAbsent("c1 disconnects")
		if !strings.Contains(flatten(d.press(" ").screen()), outcome) {
			t.Errorf("the outcome is incomplete:\n%s", d.screen())
		}
		d.press("down").expectAbsent("c1 disconnects", "The drop is waiting").press(" ")
		if !strings.Contains(flatten(d.screen()), "The drop is waiting for the next reply to c1.") {
			t.Errorf("the drop does not say that it waits:\n%s", d.screen())
		}
	}
}

// The picker responds while a preview is running, and ignores the preview of a fault that is no longer selected.
func TestLatePreviewIsIgnored(t *testing.T) {
	d := atFirstHolder(t).press("f").selectMove("c crash")
	pending := d.update(uitest.Key(" "))
	d.expect("Working").press("down").expect("▸ p pause c1").expectAbsent("Working")
	d.run(pending)
	d.expectAbsent("session expires", "canceled")
}
