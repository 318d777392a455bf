package sweep

import (
	"strings"
	"testing"

	"lockstep/internal/presentation/keystep"
	"lockstep/internal/presentation/scene"
	"lockstep/internal/repotest/tier"
	"lockstep/scenarios"
	"lockstep/trace/fault"
)

// A whatIf is a lesson with faults that are injected after one of its steps.
type whatIf struct {
	lesson   string
	step     int // 0 for the last
	faults   string
	finishes bool
}

func (w whatIf) record(t *testing.T) *scenarios.Recording {
	rec := recordLesson(t, w.lesson)
	branch := func(m scenarios.Move) {
		var err error
		if rec, err = rec.Branch(t.Context(), m, nil); err != nil {
			t.Fatal(err)
		}
	}
	at := rec.FinishMove().At
	if w.step > 0 {
		at = rec.Steps()[w.step-1].End
	}
	for text := range strings.SplitSeq(w.faults, ", ") {
		f, err := fault.Read(text)
		if err != nil {
			t.Fatal(err)
		}
		branch(scenarios.FaultAt(at, scenarios.DrivingFaultMove, f))
		at = rec.Steps()[rec.StepOf(at)].End
	}
	if w.finishes {
		branch(rec.FinishMove())
	}
	return rec
}

// The summary of a what-if is true, leads with any ending, and has a picture that agrees with it.
func TestWhatIfSummaries(t *testing.T) {
	tier.Slow(t)
	for name, test := range map[string]struct {
		whatIf
		want, wrong, headline string
	}{
		"idle time":          {whatIf{"redis-failover", 3, "crash r2, crash r1", false}, "to the end, B waited while r1", "123", "r1 is unavailable"},
		"chosen wait":        {whatIf{"redis-failover", 3, "crash r2, crash r1", true}, "Blocked until", "B waited", "r1 is unavailable"},
		"failures":           {whatIf{"leader-failover", 1, "cut zk3", false}, "c1, c2, c4 and c5 stopped", "Blocked", "c3 holds"},
		"failures, finished": {whatIf{"leader-failover", 1, "cut zk3", true}, "c2, c5 and c4", "still held", "c3 holds"},
		"deadlock":           {whatIf{"two-locks", 0, "crash c1", false}, "No client was left waiting", "deadlock", "c2 holds"},
		"deadlock, finished": {whatIf{"two-locks", 0, "crash c1", true}, "each other until c1 crashed", "ended in a deadlock", "c2 holds"},
		"blocked":            {whatIf{"crash-persistent", 1, "expire c1", true}, "Blocked forever", "never had", "still blocks"},
		"unsafe":             {whatIf{"sorted-by-name", 5, "close c1", true}, "Unsafe", "never had", "2 HOLDERS"},
		"lost update":        {whatIf{"gc-pause", 0, "pause zk", true}, "overwrote a deposit", "write overwrote", "c1 wrongly thinks"},
	} {
		t.Run(name, func(t *testing.T) {
			rec := test.record(t)
			d := show(rec, "")
			text := strings.Join(d.summary, "\n")
			if !strings.Contains(text, test.want) || strings.Contains(text, test.wrong) {
				t.Errorf("want %q and not %q in:\n%s", test.want, test.wrong, text)
			}
			if test.finishes && d.summary[0] != endingText(rec)[0] {
				t.Errorf("the summary does not lead with the ending:\n%s", text)
			}
			shown, c := keystep.Of(rec).Events, rec.Trace.Cursor()
			c.Seek(shown.End)
			picture := scene.NewLayout(rec.Trace).At(c, shown.From)
			headline := picture.Headline + " " + picture.Outlook
			if !strings.Contains(headline, test.headline) || strings.Contains(headline, "DEADLOCK") {
				t.Errorf("the picture says %q, want %q", headline, test.headline)
			}
			d.printed = printSummary(t, rec)
			for _, problem := range auditDisplay(d, rec.Parent.Trace).findings {
				t.Error(problem)
			}
		})
	}
}
