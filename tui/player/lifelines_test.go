package player

import (
	"strings"
	"testing"

	"lockstep/internal/presentation/lifeline"
	"lockstep/internal/presentation/scene"
	"lockstep/scenarios"
	"lockstep/tui/uitest"
)

func TestCountdownStartsFromTheTimeout(t *testing.T) {
	d := openAsNewUser(t, uitest.Record(t, "crash-ephemeral"), Options{NoQuiz: true})
	d.press("right")
	d.expect("Its session times out in 4.98 s", "4.98 s of 6 s", "silent for 1.02 s", "timeout 6 s", "tick 2 s")
	d.expectAbsent("6.97", "lock-node expires")
	d.press("right")
	d.expect("expired at 10 s", "♥────────♥────────♥")
}

func TestLifelinesKeepThePredictionOpen(t *testing.T) {
	d := openAsNewUser(t, uitest.Record(t, "session-expiry"), Options{})
	d.press("right")
	d.expect("silent for").expectAbsent("timeout 6 s", "┫")
}

func TestWhatIfGainsLifelines(t *testing.T) {
	d := openAsNewUser(t, uitest.Record(t, "queue"), Options{NoQuiz: true})
	d.press("right", "right")
	d.expectAbsent("♥")
	d.press("f", "1", "c")
	d.expect("♥ heartbeat", "timeout 6 s")
}

func TestLifelinesHideNoPartition(t *testing.T) {
	partitions := 0
	for _, lesson := range scenarios.Names() {
		rec := uitest.Record(t, lesson)
		if lifeline.Of(rec) == nil {
			continue
		}
		inEachLanguage(t, lesson, func(t *testing.T) {
			d, layout := openAsNewUser(t, rec, Options{NoQuiz: true}), scene.NewLayout(rec.Trace)
			for b := d.m.currentBranch(); d.m.overlay == nil; d.press("right") {
				for _, link := range layout.At(b.cursor, b.step.From).Links {
					if !link.Cut {
						continue
					}
					partitions++
					if !strings.Contains(d.screen(), " ─╱─ ") {
						t.Errorf("the screen hides a partition:\n%s", d.screen())
					}
				}
			}
		})
	}
	if partitions == 0 {
		t.Error("no lesson with lifelines has a partition")
	}
}
