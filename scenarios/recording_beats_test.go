package scenarios

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"lockstep/trace"
)

// describeBeats lists the first event of each beat, one per line, omitting the first beat.
func describeBeats(r *Recording) string {
	var b strings.Builder
	c := r.Trace.Cursor()
	for _, n := range r.Beats[1:] {
		e := c.At(n)
		fmt.Fprintln(&b, strings.TrimSpace(fmt.Sprintf("%v %v %s %s%s", e.At, e.Kind, r.Trace.Name(e.Node), e.Text, eventDetail(&e))))
	}
	return b.String()
}

// eventDetail returns the fault, work item or message text of an event.
func eventDetail(e *trace.Event) string {
	switch e.Kind {
	case trace.Fault:
		return e.Fault.String()
	case trace.Work:
		return e.Work.Kind.String()
	}
	return e.Msg.Text
}

// A failed retry does not begin a beat, but the attempt that acquires the lock does. Two simultaneous releases share a
// beat.
func TestFailedRetriesAreNotBeats(t *testing.T) {
	for lesson, want := range map[string]string{
		"redis-delete": `0.000 say  Client A takes a ten-second lease, but its work needs almost eleven seconds.
0.000 work A starts
0.002 send A PEXPIRE lock 10000
9.004 work B starts
10.014 send B SET lock B#1 NX
10.018 say  A's lease has expired and B holds the lock, but A is still working.
10.018 work C starts
10.820 say  ? A finishes and deletes the key without checking the token. Which clients will then think they hold the lock?
10.820 phase A
10.826 send C SET lock C#1 NX
11.820 say  A deleted B's key. A compare-and-delete, which checks the token first, would have left it intact.
11.820 phase B
`,
		"redlock": `0.000 say  This lock uses five independent Redis masters. One of them is about to crash.
0.000 say  ? c1 will try to set its key on all five masters. Will it get the lock?
0.000 fault r5 crash
0.000 work c1 starts
1.000 say  c1 set its key on a majority of the masters, so it holds the lock. This algorithm is called Redlock.
1.000 work c2 starts
1.050 send c2 EVAL "compare and delete" lock c2#1
2.000 phase c1
2.200 send c2 SET lock c2#5 NX PX 10000
2.250 phase c2
`,
	} {
		if got := describeBeats(runFirstEdition(t, lesson, nil)); got != want {
			t.Errorf("%s:\n%s", lesson, got)
		}
	}
}

// Only the first lease renewal and refused renewals begin a beat.
func TestRoutineRenewalsAreNotBeats(t *testing.T) {
	r := recordLesson(t, "watchdog", nil)
	var at []string
	c := r.Trace.Cursor()
	for _, n := range r.Beats {
		if e := c.At(n); e.Kind == trace.Send && e.Msg.Class == trace.Request && e.Msg.Purpose == trace.Renew {
			at = append(at, e.At.String())
		}
	}
	if got := strings.Join(at, " "); got != "10.002 100.108" {
		t.Errorf("renewals begin beats at %s, want 10.002 100.108", got)
	}
	shown, repeated := 0, 0
	for n := range r.Trace.Len() {
		if e := c.At(n); r.Repeats(&e) {
			repeated++
		} else if e.Msg.Again {
			shown++
		}
	}
	if shown == 0 || repeated == 0 {
		t.Errorf("%d repeated messages are shown and %d are hidden; want some of each", shown, repeated)
	}
}

// The state at the last step includes every request of the run, unless a conclusion ends the lesson earlier. Such a
// lesson must stop exactly there, and is then checked without its ending.
func TestLastStepHasAllRequests(t *testing.T) {
	for _, lesson := range Names() {
		r := recordLesson(t, lesson, nil)
		if n, concluded := r.PlayedEvents(); concluded {
			if n != r.findEnd() {
				t.Errorf("%s: the last step ends after %d events, want %d", lesson, n, r.findEnd())
			}
			r = recordWithoutEnding(t, *r.Plan)
		}
		steps, c := r.Steps(), r.Trace.Cursor()
		c.Seek(steps[len(steps)-1].End)
		if got, want := c.State().Counts.Requests, r.Trace.Head().Counts.Requests; got != want {
			t.Errorf("%s: %d requests at the last step, %d in all", lesson, got, want)
		}
	}
}

// recordWithoutEnding records a plan as if none of its conclusions had "end: true".
func recordWithoutEnding(t *testing.T, p Plan) *Recording {
	t.Helper()
	p.Script = slices.Clone(p.Script)
	for i := range p.Script {
		p.Script[i].endsLesson = false
	}
	r, err := Record(t.Context(), &p, 1, nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	return r
}
