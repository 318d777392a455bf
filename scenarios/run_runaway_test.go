package scenarios

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"lockstep/internal/repotest/tier"
	"lockstep/trace"
)

const (
	spinningLock = `
def acquire(my):
    while not create("l", PERSISTENT):
        pass
def release(my):
    delete("l")
`
	growingLock = `
def acquire(my):
    while True:
        me = create("x-", EPHEMERAL_SEQUENTIAL)
def release(my):
    pass
`
	// It is the spinning lock, but an expiry frees it.
	patientLock = `
def acquire(my):
    while not create("l", EPHEMERAL):
        pass
def release(my):
    delete("l")
`
	countingLock = `
def acquire(my):
    for _ in range(100001):
        create("x-", EPHEMERAL_SEQUENTIAL)
def release(my):
    pass
`
)

func planWithLock(t *testing.T, code string, lines ...string) *Plan {
	t.Helper()
	source := "lock: |" + strings.ReplaceAll(code, "\n", "\n  ") + "\n" + strings.Join(lines, "\n")
	p, err := bindText(source)
	if err != nil {
		t.Fatal(err)
	}
	return p
}

const crashScript = "script: [start: c1, until: c1 holds, start: c2, crash: c1, until: c2 holds]"

func TestRunawayLoopIsCutShort(t *testing.T) {
	tier.Slow(t)
	for name, code := range map[string]string{"spin": spinningLock, "growth": growingLock} {
		file := filepath.Join(t.TempDir(), "mine.star")
		if err := os.WriteFile(file, []byte(code), 0o644); err != nil {
			t.Fatal(err)
		}
		own := mustRecord(t, planWithLock(t, code, "processes: 2", crashScript))
		other, err := RecordWithOtherLock(t.Context(), lessonPlan(t, "crash-ephemeral", map[string]string{"n": "2"}), 0, file, nil)
		if err != nil {
			t.Fatal(err)
		}
		for _, rec := range []*Recording{own, other} {
			if rec.Stopped == nil || !strings.Contains(rec.Stopped.Error(), "possible infinite loop") || rec.Trace.Len() > stalledEvents {
				t.Errorf("%s: the run has %d events, and the error %v", name, rec.Trace.Len(), rec.Stopped)
			}
		}
	}
}

func TestLongLoopThatEndsIsKept(t *testing.T) {
	tier.Slow(t)
	for name, p := range map[string]*Plan{
		"until an expiry": planWithLock(t, patientLock, "processes: 2", "world: {timeout: 40s}", crashScript),
		"with a counter":  planWithLock(t, countingLock, "processes: 1", "script: [start: c1, until: c1 holds]"),
	} {
		rec := mustRecord(t, p)
		if rec.Stopped != nil || rec.Trace.Len() <= stalledEvents {
			t.Errorf("%s: the run has %d events, and the error %v", name, rec.Trace.Len(), rec.Stopped)
		}
	}
}

// The run that another lock replaces is needed only up to its last fault.
func TestReplacedRunEndsWithItsFaults(t *testing.T) {
	for lesson, wantFaults := range map[string]int{"herd": 0, "crash-ephemeral": 1} {
		p := lessonPlan(t, lesson, nil)
		whole := mustRecord(t, p)
		want, err := whole.WithOtherLock(t.Context(), "queue", nil)
		if err != nil {
			t.Fatal(err)
		}
		got, err := RecordWithOtherLock(t.Context(), p, 0, "queue", nil)
		if err != nil {
			t.Fatal(err)
		}
		if at, differ := trace.Difference(got.Trace, want.Trace); differ {
			t.Errorf("%s: the runs differ at event %d", lesson, at)
		}
		faults := 0
		for _, l := range got.Parent.Trace.Summary().Landmarks {
			if l.Kind == trace.FaultMark {
				faults++
			}
			if l.Kind == trace.ReleasedMark {
				t.Errorf("%s: the replaced run goes on to a release", lesson)
			}
		}
		if faults != wantFaults {
			t.Errorf("%s: the replaced run has %d faults, want %d", lesson, faults, wantFaults)
		}
	}
}

// The rest of a run may be far longer than its caller allows, so a probe must not run it.
func TestProbeEndsAtTheNextKeyEvent(t *testing.T) {
	p := planWithLock(t, patientLock, "processes: 2", "script: [start: c1, until: c1 holds, wait: 1000h]")
	stepped, err := newSteppedRun(p.Setup(0, true), p)
	if err != nil {
		t.Fatal(err)
	}
	defer stepped.Close()
	reports := 0
	stepped.limits.progress = []func(int){func(int) { reports++ }}
	if loopErr, err := stepped.limits.probe(t.Context()); loopErr != nil || err != nil || reports != 1 {
		t.Errorf("the probe reported %d times, and returned %v and %v; want one report and no error", reports, loopErr, err)
	}
}
