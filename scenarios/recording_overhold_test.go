package scenarios

import (
	"bytes"
	"strings"
	"testing"

	"lockstep/internal/analysis/findings"
	"lockstep/internal/analysis/recap"
	"lockstep/internal/record/tracefile"
)

const (
	waitersClockJumps = "lesson=redis-lock,edition=2,move=19+do+jump+clock+c3+by+10s"
	finishedTooLate   = waitersClockJumps + ",move=600+do+finish"
	ownWait           = "Lockstep's own wait caused"
)

func openWhatIf(t *testing.T, link string) *Recording {
	t.Helper()
	r, _, err := OpenLink(t.Context(), link, nil)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func finishWhatIf(t *testing.T, r *Recording) *Recording {
	t.Helper()
	return mustBranch(t, r, r.FinishMove())
}

func TestOverlapFromLockstepsWaitIsUnknown(t *testing.T) {
	for _, link := range []string{
		finishedTooLate,
		waitersClockJumps + ",move=600+do+crash+c3,move=601+do+finish",
		"lesson=redis-read-write,lock=redis-takeover-atomic",
		"lesson=redis-failover,edition=2,move=410+do+drop+reply+B,move=4969+do+finish",
		"lesson=redlock-slow,edition=2,set=fixed=true,move=29+do+jump+clock+r1+by+10s,move=63+do+finish",
	} {
		r := openWhatIf(t, link)
		report := r.Findings()
		if text := recap.Ending(r.Trace, report.Ending); report.Ending.Kind != findings.Unknown || !strings.Contains(text, ownWait) {
			t.Errorf("%s ends %s: %s", link, report.Ending.Kind, text)
		}
		if !report.Has(findings.Exclusion) {
			t.Errorf("%s has lost the finding of its overlap", link)
		}
	}
}

func TestUnfinishedRunAndPreviewNameLockstepsWait(t *testing.T) {
	r := openWhatIf(t, waitersClockJumps)
	if text := recap.Overlaps(r.Trace, r.Findings()); !strings.Contains(text, ownWait) {
		t.Errorf("the summary says %q", text)
	}
	if text, err := r.Parent.Preview(t.Context(), r.Moves[0]); !strings.Contains(text, ownWait) {
		t.Errorf("the preview is %q, %v", text, err)
	}
}

func TestFinishKeepsAMoveThatFollowsAnOverhold(t *testing.T) {
	r := finishWhatIf(t, openWhatIf(t, waitersClockJumps+",move=600+do+crash+c3"))
	if len(r.Moves) != 3 || r.Findings().Ending.Kind != findings.Unknown {
		t.Errorf("the moves %v end %s", r.Moves, r.Findings().Ending.Kind)
	}
}

func TestLinkOfOtherLockNamesAnEarlierFinish(t *testing.T) {
	r, err := openWhatIf(t, "lesson=redis-read-write").WithOtherLock(t.Context(), "redis-takeover-atomic", nil)
	if err != nil {
		t.Fatal(err)
	}
	link, err := r.Link(0)
	if err != nil {
		t.Fatal(err)
	}
	if kind := openWhatIf(t, link).Findings().Ending.Kind; kind != findings.Recovered {
		t.Errorf("%s ends %s", link, kind)
	}
}

func TestTraceWithoutOverholdsIsCorrectedOnlyByAReplay(t *testing.T) {
	r := openWhatIf(t, finishedTooLate)
	for _, c := range []struct {
		name   string
		change func(*savedRun)
		want   findings.EndingKind
	}{
		{"same run", func(*savedRun) {}, findings.Unknown},
		{"replay diverges", func(s *savedRun) { s.Params["lease"] = "9s" }, findings.Unsafe},
		{"damaged overhold", func(s *savedRun) {
			s.Params["lease"] = "9s"
			s.Supplement.Overholds = []findings.Overhold{{Clients: []string{"c1"}, IdleFrom: -5, Event: -1}}
		}, findings.Unsafe},
	} {
		meta := r.metadata()
		meta.Supplement.Overholds = nil
		c.change(meta)
		var file bytes.Buffer
		if err := tracefile.Write(&file, r.Trace, meta); err != nil {
			t.Fatal(err)
		}
		opened, err := OpenTrace(&file)
		if err != nil {
			t.Fatal(err)
		}
		if got := opened.Findings().Ending.Kind; got != c.want {
			t.Errorf("%s: the ending is %s, want %s", c.name, got, c.want)
		}
	}
}

func TestControlWaitsAndSettlesAsTheWhatIfDid(t *testing.T) {
	const (
		lease    = "lesson=redis-lock,edition=2,"
		plain    = "Without your move, this run is unsafe too."
		withWait = "Without your move, but with the same waits, this run is unsafe too."
	)
	for link, want := range map[string]string{
		lease + "set=work=12s,move=19+do+jump+clock+c3+by+10s": plain,
		lease + "move=19+do+crash+c3,move=20+do+wait+12s":      withWait,
		lease + "move=19+do+wait+12s":                          "", // the wait is the move
		lease + "move=19+do+pause+c1":                          "", // a healthy holder would have released in time
	} {
		r := finishWhatIf(t, openWhatIf(t, link))
		f := r.Findings().Ending
		if text := recap.Ending(r.Trace, f); f.Kind != findings.Unsafe || f.NeedsNoMove != (want != "") || !strings.Contains(text, want) {
			t.Errorf("%s: %s; want Unsafe, and %q", link, text, want)
		}
	}
}
