package page_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"lockstep/internal/presentation/keystep"
	"lockstep/internal/presentation/playback"
	"lockstep/internal/repotest/fixture"
	"lockstep/trace"
)

func TestPagePassesOverLostConnections(t *testing.T) {
	t.Parallel()
	rec := fixture.OpenRealTrace(t, "crash-leader")
	crash := keystep.BeforeFirstFault(rec) + 1
	shown := crash + 1
	for playback.IsPassedOver(rec, shown) {
		shown++
	}
	if shown == crash+1 {
		t.Fatal("the run has no step to pass over")
	}
	b := startBrowser(t)
	b.open(rec)
	for step := 1; step <= crash; step++ {
		b.press(kb.ArrowRight, step)
	}
	b.press(kb.ArrowRight, shown)
	b.press(kb.ArrowLeft, crash)
}

func TestPageTellsARealRaceOnOneScreen(t *testing.T) {
	t.Parallel()
	rec := fixture.OpenRealTrace(t, "crash-ephemeral-early-winner")
	rec.Questions = nil // they would halt the arrow key
	marks := rec.Trace.Summary().Landmarks
	expiry := rec.StepOf(marks[slices.IndexFunc(marks, func(l trace.Landmark) bool { return l.Kind == trace.ExpiryMark })].Event)
	race := playback.NextShown(rec, expiry+1, 1)
	b := startBrowser(t)
	b.open(rec)
	for step := 1; step <= expiry; step++ {
		b.press(kb.ArrowRight, step)
	}
	b.press(kb.ArrowRight, race)
	b.awaitText("body", "c2, c3 and c4 wake up and race to create lock-node. c4 creates")
	b.awaitText("#count", fmt.Sprintf("%d–%d / %d", expiry+2, race+1, len(rec.Steps())))
	b.press(kb.ArrowLeft, expiry)
}
