package player

import (
	"fmt"
	"testing"
	"time"

	"lockstep/internal/repotest/fixture"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
	"lockstep/trace"
)

// SeekLatest moves to the end even if the run finished before the first refresh.
func TestSeekLatest(t *testing.T) {
	d := openLesson(t, "queue", Options{NoQuiz: true}, "n", "2")
	d.expect("step 1/")
	steps := d.m.currentBranch().rec.Steps()
	d.m.SeekLatest()
	d.expect(fmt.Sprintf("step %d/%d", len(steps), len(steps))).press("right").expect(summaryHeader)
}

func TestLiveLessonOpensBeforeItsFirstEvent(t *testing.T) {
	for _, lesson := range []string{"queue", "crash-ephemeral", "session-expiry", "redis-failover"} {
		whole := uitest.Record(t, lesson)
		noEvents := trace.New(true)
		for _, node := range whole.Trace.Nodes {
			noEvents.AddNode(node.Name, node.Role)
		}
		empty := scenarios.NewRecording(whole.Plan, &scenarios.Result{}, noEvents)
		d := openAsNewUser(t, empty, Options{})
		d.run(d.m.Grow(empty, true))
		d.expectWhole(whole.Plan.Scenario.Goal)
		d.press("right", "enter", "s", "w").expect("step 1/")
	}
}

func TestPlaybackWaitsForALiveRun(t *testing.T) {
	whole := uitest.Record(t, "crash-ephemeral")
	untilCrash := asReal(t, whole, whole.Steps()[1].End)
	d := openRecording(t, untilCrash, Options{NoQuiz: true})
	d.run(d.m.Grow(untilCrash, true))
	d.press("right").expect("step 2/2")
	togglePlayback(d.m)
	d.expect("step 2/2")
	d.m.advancePresent(time.Now())
	d.run(d.m.Grow(asReal(t, whole, whole.Trace.Len()), false))
	d.m.handleTick(playbackTick{d.m.autoplay.tickID})
	d.expect("t=10.000s", "step 3/")
	if d.m.inTimeLapse() {
		t.Error("playback repeats the wait that the user has watched")
	}
}

func TestRealRaceRevealsTheAnswerOfAPassedStep(t *testing.T) {
	d := openRecording(t, fixture.OpenRealTrace(t, "children"), Options{NoQuiz: true})
	d.stepUntil("c1 releases the lock")
	d.m.opts.NoQuiz = false // the question is behind, and its answer is to be shown
	d.press("right").expectWhole("wake up", "c2 now holds the lock", "all the waiters")
}

func TestHeaderSaysThatALiveRunIsAhead(t *testing.T) {
	whole := uitest.Record(t, "crash-ephemeral")
	untilCrash := asReal(t, whole, whole.Steps()[1].End)
	for _, width := range []int{60, 80, 140} {
		d := openRecording(t, untilCrash, Options{NoQuiz: true})
		d.m.SetSize(width, 24)
		isAhead := func() bool { return d.shows("● run is ahead") || d.shows("● behind") }
		check := func(situation string, want bool) {
			t.Helper()
			if isAhead() != want {
				t.Errorf("%s, %d columns: the run is said to be ahead: %v, want %v:\n%s", situation, width, !want, want, d.screen())
			}
		}
		d.run(d.m.Grow(untilCrash, true))
		check("at the first step", true)
		if width >= 80 {
			d.expect("t=")
		}
		d.press("right")
		check("at the latest step", false)
		longer := asReal(t, whole, whole.Trace.Len())
		d.run(d.m.Grow(longer, true))
		check("after more steps have happened", true)
		d.run(d.m.Grow(longer, false))
		check("after the end of the run", false)
	}
}
