package scenarios

import (
	"bytes"
	"reflect"
	"strconv"
	"strings"
	"testing"

	"lockstep/scenarios/internal/steps"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// releasesPerStep returns the number of releases in each step that has any, as in "1 4".
func releasesPerStep(r *Recording) string {
	var counts []string
	c, before := r.Trace.Cursor(), 0
	for _, step := range r.Steps() {
		c.Seek(step.End)
		if deletes := c.State().Counts.Requests[trace.Delete]; deletes > before {
			counts = append(counts, strconv.Itoa(deletes-before))
			before = deletes
		}
	}
	return strings.Join(counts, " ")
}

func TestEachLaterReleaseIsOneStep(t *testing.T) {
	for _, lesson := range []string{"queue", "herd"} {
		for n, want := range map[int]string{2: "1 1", 5: "1 1 1 1 1", 6: "1 5"} {
			for _, servers := range []string{"1", "3"} {
				r := recordLesson(t, lesson, map[string]string{"n": strconv.Itoa(n), "servers": servers})
				if got := releasesPerStep(r); got != want {
					t.Errorf("%s with %d clients and %s servers: the steps have %s releases, want %s", lesson, n, servers, got, want)
				}
			}
		}
	}
}

func recordUnfolded(t *testing.T, repeat string) *Recording {
	t.Helper()
	s, err := Parse("mine.yaml", []byte("{lock: queue, processes: 4, script: [start: all, until: settled, say: Go., "+repeat+"]}"))
	if err != nil {
		t.Fatal(err)
	}
	p, err := s.Bind(nil)
	if err != nil {
		t.Fatal(err)
	}
	return mustRecord(t, p)
}

func TestUnfoldedRounds(t *testing.T) {
	const release = "release: holder, until: settled"
	for repeat, want := range map[string]struct {
		releases string
		steps    int // after the first
	}{
		"{repeat: 4, unfold: true, do: [" + release + "]}":                                                  {"1 1 1 1", 4},
		"{repeat: 2, unfold: true, do: [{repeat: 2, do: [" + release + "]}]}":                               {"2 2", 2},
		"{repeat: 2, unfold: true, do: [{repeat: 2, unfold: true, do: [" + release + "]}]}":                 {"1 1 1 1", 4},
		"{repeat: 4, unfold: true, do: [" + release + ", say: Released.]}":                                  {"1 1 1 1", 8},
		"{repeat: 1, unfold: true, do: [pause: c4, wait: 1s, release: c1, wait: 1s]}, resume: c4":           {"1", 3},
		"pause: c2, wait: 1s, {repeat: 1, unfold: true, do: [resume: c2, wait: 1s, release: c1, wait: 1s]}": {"1", 3},
		"{repeat: 3, unfold: true, do: [until: settled]}":                                                   {"", 0},
	} {
		r := recordUnfolded(t, repeat)
		if got, steps := releasesPerStep(r), len(r.Steps())-1; got != want.releases || steps != want.steps {
			t.Errorf("%s: got %d steps with %q releases, want %d with %q", repeat, steps, got, want.steps, want.releases)
		}
	}
}

func TestRoundsSurviveMoveAndTraceFile(t *testing.T) {
	base := recordLesson(t, "herd", nil)
	const kept = 11 // steps, which include two rounds
	move := FaultAt(base.Steps()[kept-1].End, DrivingFaultMove, fault.Fault{Kind: fault.Crash, Node: "c4"})
	branch, err := base.Branch(t.Context(), move, nil)
	if err != nil {
		t.Fatal(err)
	}
	if got, want := branch.Steps()[:kept], base.Steps()[:kept]; !reflect.DeepEqual(got, want) {
		t.Errorf("the steps before the move are %v, want %v", got, want)
	}
	for _, r := range []*Recording{base, branch} {
		var file bytes.Buffer
		if err := r.SaveTrace(&file); err != nil {
			t.Fatal(err)
		}
		opened, err := OpenTrace(&file)
		if err != nil {
			t.Fatal(err)
		}
		if !reflect.DeepEqual(opened.Steps(), r.Steps()) {
			t.Errorf("the trace file has the steps %v, want %v", opened.Steps(), r.Steps())
		}
	}
}

func TestTraceFileWithFalseRounds(t *testing.T) {
	r := recordLesson(t, "queue", nil)
	r.Result.rounds = []steps.Round{{From: 20, To: 30}, {From: 25, To: 40}}
	var file bytes.Buffer
	if err := r.SaveTrace(&file); err != nil {
		t.Fatal(err)
	}
	if _, err := OpenTrace(&file); err == nil || !strings.Contains(err.Error(), "rounds[1]") {
		t.Errorf("got the error %v, want one about rounds[1]", err)
	}
}

func TestUnfoldBelongsToRepeat(t *testing.T) {
	for step, want := range map[string]string{
		"{start: all, unfold: true}":                   `"unfold" cannot be used with "start"`,
		"{repeat: 2, unfold: 2, do: [until: settled]}": "true, false or a boolean expression",
	} {
		if _, err := Parse("mine.yaml", []byte("{lock: queue, processes: 2, script: ["+step+"]}")); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got the error %v, want %s", step, err, want)
		}
	}
}
