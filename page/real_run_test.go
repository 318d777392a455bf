package page_test

import (
	"testing"

	"github.com/chromedp/chromedp/kb"

	"lockstep/internal/presentation/keystep"
	"lockstep/internal/presentation/playback"
	"lockstep/internal/repotest/realtraces"
)

func TestPagePassesOverLostConnections(t *testing.T) {
	t.Parallel()
	rec := realtraces.Open(t, "crash-leader")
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
