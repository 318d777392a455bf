package player

import (
	"strings"
	"testing"
	"time"

	"lockstep/internal/repotest/fixture"
	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
	"lockstep/trace"
)

// asReal returns the first n events of a simulated run, as if real servers had produced them.
func asReal(t *testing.T, rec *scenarios.Recording, n int) *scenarios.Recording {
	t.Helper()
	prefix := trace.New(true)
	prefix.Permits = rec.Trace.Permits
	for _, node := range rec.Trace.Nodes {
		prefix.AddNode(node.Name, node.Role)
	}
	cursor := rec.Trace.Cursor()
	for i := range rec.Boundary(n) {
		e := cursor.At(i)
		prefix.Add(&e)
		for _, change := range e.Changes {
			fixture.ApplyChange(t, prefix, change)
		}
	}
	result := *rec.Result
	result.Backend = "zk"
	return scenarios.NewRecording(rec.Plan, &result, prefix)
}

func TestWhatIfInARealRunUsesTheSimulator(t *testing.T) {
	rec := uitest.Record(t, "queue")
	for _, isLive := range []bool{false, true} {
		d := openRecording(t, asReal(t, rec, rec.Trace.Len()), Options{NoQuiz: true})
		d.run(d.m.Grow(d.m.Recording(), isLive))
		before := d.press("right", "right", "right").expect("what if", "a real server").content()
		d.press("f").expect("The same moment in the simulator.", "step 4/", "[next]").expectAbsent("● live", "a real server")
		d.run(d.m.Grow(asReal(t, rec, rec.Trace.Len()), isLive))
		d.press("c").expectMoves("crash c1")
		d.press("G").expect("Z real ZooKeeper", "back to the real run")
		d.press("esc").expect("on real servers again")
		if after := d.press("left", "right").content(); after != before {
			t.Errorf("Esc leads to\n%s\ninstead of\n%s", after, before)
		}
		d.press("left", "f").expect("step 3/").press("esc", "b").expect("the real run", "the simulated run")
		if n := len(d.m.tree.branches); n != 3 {
			t.Errorf("%d branches, want the real run, one simulated run and the crash", n)
		}
	}
}

func TestCountdownMovesOnlyWhileTheRunIsLive(t *testing.T) {
	whole := uitest.Record(t, "crash-ephemeral")
	crash := whole.Steps()[readyStep(whole)+1]
	d := openRecording(t, asReal(t, whole, crash.End), Options{NoQuiz: true})
	d.m.panes.setTopologyVisible(true)
	d.run(d.m.Grow(d.m.Recording(), true))
	start := time.Now()
	pictureAfter := func(elapsed time.Duration) string {
		d.run(d.update(WallClock(start.Add(elapsed))))
		return strings.Join(d.m.drawPicture(d.m.layout()[0]).Lines(), "\n")
	}
	if pictureAfter(0) != pictureAfter(time.Second) {
		t.Error("an earlier step moves")
	}
	d.m.GoToStep(d.m.currentBranch().steps.count())
	if first := pictureAfter(time.Second); first == pictureAfter(2*time.Second) {
		t.Errorf("the countdown does not move:\n%s", first)
	}
	expectTime := func(want trace.Time) {
		t.Helper()
		if got := d.m.shownMoment().Now(); got != want {
			t.Errorf("the picture shows %v, want %v", got, want)
		}
	}
	crashedAt := d.m.Recording().Trace.End()
	expectTime(crashedAt.Add(2 * time.Second))

	d.run(d.m.Grow(asReal(t, whole, whole.Trace.Len()), false))
	expectTime(crashedAt.Add(2 * time.Second))
	d.press("right", "left")
	expectTime(crashedAt)
	d.m.GoToStep(d.m.currentBranch().steps.count())
	if pictureAfter(time.Minute) != pictureAfter(time.Hour) {
		t.Error("a finished run moves")
	}
}
