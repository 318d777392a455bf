package player

import (
	"strings"
	"testing"

	"lockstep/internal/repotest/tier"
	"lockstep/scenarios"
	"lockstep/tui/uitest"
)

// frameAt advances the time-lapse without waiting.
func (d *driver) frameAt(progress float64) *driver {
	d.t.Helper()
	if !d.m.inTimeLapse() {
		d.t.Fatalf("no time-lapse is running:\n%s", d.screen())
	}
	d.update(d.m.lapse.clock.TickAt(progress))
	uitest.CheckSize(d.t, d.m.View(), d.m.w, d.m.h)
	return d
}

func openBeforeExpiry(t *testing.T) *driver {
	return openAsNewUser(t, uitest.Record(t, "crash-ephemeral"), Options{NoQuiz: true}).press("right")
}

func TestCountdownRunsUnderSpace(t *testing.T) {
	d := openBeforeExpiry(t).press(" ").expect("step 3/", "t=3.022s")
	border := func() string { return strings.Split(d.screen(), "\n")[2] } // of the znode, with its countdown
	previous := border()
	for _, progress := range []float64{0.1, 0.2, 0.3, 0.5} {
		d.frameAt(progress)
		if border() == previous {
			t.Fatalf("the countdown does not advance at %v:\n%s", progress, d.screen())
		}
		previous = border()
	}
	d.expect("t=6.511s").expectAbsent("waking")
	if d.update(d.m.lapse.clock.TickAt(1)) != nil {
		t.Error("the last frame schedules another")
	}
	d.expect("t=10.000s", "waking", "playing")
}

func TestOnlySpaceStartsTimeLapse(t *testing.T) {
	for _, key := range []string{"right", "enter"} {
		d := openBeforeExpiry(t)
		if d.update(uitest.Key(key)) != nil {
			t.Errorf("%s starts a command", key)
		}
		d.expect("t=10.000s")
	}
}

func TestTimeLapseLosesNoKey(t *testing.T) {
	for _, key := range []string{" ", "right", "left", "esc", "f", "s", "?", "+", "G", "z"} {
		got := openBeforeExpiry(t).press(" ").frameAt(0.5).press(key).screen()
		want := openBeforeExpiry(t).press(" ").frameAt(1).press(key).screen()
		if got != want {
			t.Errorf("%q during a time-lapse gives\n%s\nand after it\n%s", key, got, want)
		}
	}
}

func TestTimeLapseEndsOnTheScreenOfItsStep(t *testing.T) {
	tier.Slow(t)
	for _, lesson := range scenarios.Names() {
		rec := uitest.Record(t, lesson)
		played, stepped := openAsNewUser(t, rec, Options{NoQuiz: true}), openAsNewUser(t, rec, Options{NoQuiz: true})
		played.m.SetSize(120, 40)
		stepped.m.SetSize(120, 40)
		for !played.m.tree.ended() {
			stepped.press("right")
			played.press(" ")
			if played.m.inTimeLapse() {
				played.frameAt(0.3).frameAt(0.99).frameAt(1)
			}
			played.m.autoplay.pause()
			if got, want := played.content(), stepped.content(); got != want {
				t.Fatalf("%s: playback shows\n%s\nand stepping\n%s", lesson, got, want)
			}
		}
	}
}
