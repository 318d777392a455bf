package player

import (
	"strings"
	"testing"
	"time"

	"lockstep/internal/repotest/tier"
	"lockstep/internal/repotest/uitest"
	"lockstep/tui/internal/lapse"
)

// frameAt advances the time-lapse without waiting.
func (d *driver) frameAt(progress float64) *driver {
	d.t.Helper()
	if !d.m.inTimeLapse() {
		d.t.Fatalf("no time-lapse is running:\n%s", d.screen())
	}
	d.update(lapse.Tick{Of: d.m.lapse.clock, Progress: progress})
	uitest.CheckSize(d.t, d.m.View(), d.m.w, d.m.h)
	return d
}

// playOn lets playback take its next step.
func (d *driver) playOn() *driver {
	d.update(playbackTick{d.m.autoplay.tickID})
	return d
}

func openBeforeExpiry(t *testing.T) *driver {
	return openAsNewUser(t, uitest.Record(t, "crash-ephemeral"), Options{NoQuiz: true}).press("right")
}

func TestCountdownRunsUnderSpace(t *testing.T) {
	d := openBeforeExpiry(t).press(" ").expect("step 3/", "t=4.022s")
	border := func() string { return strings.Split(d.screen(), "\n")[2] } // of the znode, with its countdown
	previous := border()
	for _, progress := range []float64{0.1, 0.2, 0.3, 0.5} {
		d.frameAt(progress)
		if border() == previous {
			t.Fatalf("the countdown does not advance at %v:\n%s", progress, d.screen())
		}
		previous = border()
	}
	d.expect("t=7.011s").expectAbsent("waking")
	if d.update(lapse.Tick{Of: d.m.lapse.clock, Progress: 1}) != nil {
		t.Error("the last frame schedules another")
	}
	d.expect("t=10.000s", "waking", "playing")
}

func TestTextAndAnswerWaitForTheExpiry(t *testing.T) {
	d := openAsNewUser(t, uitest.Record(t, "crash-ephemeral"), Options{})
	d.m.SetSize(140, 40)
	d.press("right", "enter", " ")
	for _, progress := range []float64{0, 0.5, 0.99} {
		d.frameAt(progress).expect("c1 crashes without").expectAbsent("The server deletes", "You answered", "0 of 1 correct")
	}
	if moving, still := d.m.stepDurations(); moving < 5900*time.Millisecond || still > 5*time.Second {
		t.Errorf("six seconds pass in %v, and then nothing moves for %v", moving, still)
	}
	d.frameAt(1).expect("The server deletes", "You answered", "0 of 1 correct").expectAbsent("c1 crashes without")
}

func TestSentencesAppearWithTheirEvents(t *testing.T) {
	tier.Slow(t)
	const lines = 50 // so that no text is cut
	withheld := 0
	for _, lesson := range uitest.SampleLessons(t, "crash-ephemeral") {
		d := openAsNewUser(t, uitest.Record(t, lesson), Options{NoQuiz: true})
		for !d.m.tree.ended() {
			for d.press(" "); d.m.inTimeLapse(); d.frameAt(min(1, d.m.lapse.clock.Progress()+0.3)) {
				shown, reasons := strings.Join(d.m.timeLapseText(10_000, lines), " "), d.m.moment().Reasons()
				for i := range reasons {
					event, _ := reasons.Source(i)
					sentence, hasHappened := reasons[i:i+1].String(), event < d.m.shownMoment().N()
					if hasHappened || strings.Contains(d.m.lapse.before, sentence) {
						continue
					}
					withheld++
					if strings.Contains(shown, sentence) {
						t.Errorf("%s says %q too early:\n%s", lesson, sentence, d.screen())
					}
				}
			}
			d.m.autoplay.pause()
		}
	}
	if withheld == 0 {
		t.Error("no time-lapse has a sentence ahead of it")
	}
}

func TestKeyOnlyRevealsWhatATimeLapseHides(t *testing.T) {
	d := openWithRoomForBars(t, "herd", "n", "20")
	_, steps := d.m.Step()
	d.m.GoToStep(steps - 1)
	d.press(" ").playOn().frameAt(0.5).expectAbsent("HERD EFFECT", "enter next")
	if d.press("enter").expect("HERD EFFECT", "enter next"); len(d.sent) > 0 {
		t.Errorf("Enter has left a summary that the user has not seen: %v", d.sent)
	}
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
	for _, lesson := range uitest.SampleLessons(t, "crash-ephemeral") {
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
