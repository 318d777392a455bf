package lapse

import (
	"fmt"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"

	"lockstep/internal/repotest/uitest"
	"lockstep/trace"
	"lockstep/tui/internal/click"
)

func TestClockStops(t *testing.T) {
	for _, input := range []tea.Msg{uitest.Key("x"), click.Hit{}, tea.MouseClickMsg{}} {
		var c Clock
		c.Start(time.Second)
		c.Update(tea.MouseMotionMsg{})
		if c.Update(Tick{c, 0.5}) == nil || c.Progress() != 0.5 {
			t.Fatalf("the clock did not advance: %+v", c)
		}
		pending := Tick{c, 0.6}
		c.Update(input)
		if c.Update(pending) != nil || c.Running() {
			t.Errorf("the clock runs on after %T", input)
		}
		c.Start(time.Second)
		if c.Update(pending) != nil || c.Progress() != 0 {
			t.Error("a tick of the previous run moved the clock")
		}
	}
}

func TestTicksEnd(t *testing.T) {
	var c Clock
	cmd := c.Start(2 * frameInterval)
	for frames := 0; cmd != nil; frames++ {
		if frames == 2 { // a slow machine has fewer
			t.Fatal("the clock has outlasted its duration")
		}
		cmd = c.Update(cmd())
	}
	if c.Running() {
		t.Error("the clock is running without a tick")
	}
}

func TestFrameHasExactlyTheEventsUpToItsTime(t *testing.T) {
	tr := uitest.Record(t, "crash-ephemeral").Trace
	span := Of(tr, 1, tr.Len())
	previous := trace.Time(-1)
	for i := range 100 {
		c, _ := span.Seek(float64(i) / 100)
		now := c.State().At
		if now <= previous || c.At(c.N()-1).At > now || c.At(c.N()).At <= now {
			t.Fatalf("frame %d is at %v with %d events, after one at %v", i, now, c.N(), previous)
		}
		previous = now
	}
}

func TestSpanSkipsThePartsWithoutMotion(t *testing.T) {
	tr := uitest.Record(t, "crash-persistent").Trace
	whole := Of(tr, 1, tr.Len())
	expiry := whole.marks(trace.ExpiryMark)[0]
	afterExpiry := func() *Span { return Of(tr, expiry+1, tr.Len()) }

	if afterExpiry().KeepMotion(func(float64) []string { return nil }) {
		t.Error("a picture that never changes is played")
	}

	span := afterExpiry()
	full, middle := span.Duration(), span.timeAt(0.5)
	movesLate := func(progress float64) []string { return []string{fmt.Sprint(max(progress, 0.75))} }
	if !span.KeepMotion(movesLate) || span.Duration() >= full/2 {
		t.Errorf("the last quarter takes %v of %v", span.Duration(), full)
	}
	if c, _ := span.Seek(0); c.State().At <= middle {
		t.Errorf("the time-lapse starts at %v, in the part without motion", c.State().At)
	}

	wait := Of(tr, 1, expiry+1)
	if full := wait.Duration(); !wait.KeepMotion(movesLate) || wait.Duration() != full {
		t.Errorf("the wait for an expiry takes %v of %v", wait.Duration(), full)
	}
}

func TestEachReleaseHasItsNotificationsInFlight(t *testing.T) {
	const clients = 5
	tr := uitest.Record(t, "herd").Trace
	span := Of(tr, 1, tr.Len())
	for i := range clients {
		c, _ := span.Seek((float64(i) + 0.5) / clients)
		got := 0
		for n := range c.State().InFlight {
			if c.At(n).Msg.Class == trace.Notice {
				got++
			}
		}
		if want := clients - 1 - i; got != want {
			t.Errorf("release %d has %d notifications in flight, want %d", i+1, got, want)
		}
	}
}
