package compare

import (
	"testing"

	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
	"lockstep/trace/fault"
)

func openPictures(t *testing.T, left, right *scenarios.Recording, opts Options) *driver {
	d := &driver{t: t, Model: New(left, right, opts)}
	d.SetSize(80, 24)
	return d.finishWork()
}

func TestWhatIfOpensAtItsMove(t *testing.T) {
	rec := uitest.Record(t, "queue")
	at := rec.Steps()[4].End
	branch, err := rec.Branch(t.Context(), scenarios.FaultAt(at, scenarios.FaultMove, fault.Fault{Kind: fault.Crash, Node: "c1"}), nil)
	if err != nil {
		t.Fatal(err)
	}
	d := openPictures(t, rec, branch, Options{})
	d.wantText("queue: without your move vs. crash c1", "The earlier steps are the same.", "c1 crashes")
	d.press("left").wantNoText("The earlier steps", "c1 crashes")
	for !d.atLastPage() {
		d.press("enter")
	}
	if d.wantText("summary").wantNoText("no znodes", "PREDECESSOR WATCH"); !d.AtEnd() {
		t.Error("the comparison does not count as read")
	}
}

func TestVariantsOpenBeforeTheirQuestion(t *testing.T) {
	faulty, fixed := uitest.Record(t, "predecessor-died"), uitest.Record(t, "predecessor-died", "fixed", "true")
	names := [2]string{"predecessor-died fixed=false", "predecessor-died fixed=true"}
	d := openPictures(t, faulty, fixed, Options{Names: names})
	d.wantText("predecessor-died: fixed=false vs. fixed=true", "c2 crashes").stepToQuestion().wantText("c3 will wake up")
	openPictures(t, faulty, fixed, Options{Names: names, NoQuiz: true}).wantText("The earlier steps are the same.").press("G").wantText("2 HOLDERS")
}

func TestOtherLockIsNamedAndCatchesUp(t *testing.T) {
	rec := uitest.Record(t, "crash-ephemeral")
	other, err := rec.WithOtherLock(t.Context(), "polling", nil)
	if err != nil {
		t.Fatal(err)
	}
	d := openPictures(t, rec, other, Options{})
	d.wantText("herd vs. polling").wantNoText("no znodes", "c1 crashes")
	d.press("G").wantText("HOLDER   polling").wantNoText("no znodes", "EPHEMERAL ZNODE")
}
