package scenarios

import (
	"bytes"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/analysis/recap"
)

// forNewSessionPlans runs a subtest for each scenario in testdata/new-session.
func forNewSessionPlans(t *testing.T, test func(*testing.T, *Plan)) {
	files, err := filepath.Glob("testdata/new-session/*.yaml")
	if err != nil || len(files) == 0 {
		t.Fatalf("found %d scenarios: %v", len(files), err)
	}
	for _, file := range files {
		t.Run(filepath.Base(file), func(t *testing.T) {
			src, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			test(t, mustBind(t, mustParse(t, string(src)), nil))
		})
	}
}

func TestNewSessionMeetsExpectations(t *testing.T) {
	forNewSessionPlans(t, func(t *testing.T, p *Plan) {
		counted, err := RunInSimulator(t.Context(), p, 0)
		if err != nil {
			t.Fatal(err)
		}
		for _, r := range []*Result{counted, mustRecord(t, p).Result} {
			if len(r.Expectations) == 0 {
				t.Error("no expectation was evaluated")
			}
			for _, e := range r.Expectations {
				if !e.OK {
					t.Errorf("%+v", e)
				}
			}
		}
	})
}

func TestNewSessionNeedsZooKeeper(t *testing.T) {
	for _, lock := range []string{"redis", "redlock", "table"} {
		_, err := Parse("mine.yaml", []byte("world: {new_session: true}\nprocesses: 1\nscript: [start: c1]\nlock: "+lock))
		const want = `mine.yaml:1:22: "new_session" needs a ZooKeeper lock`
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got error %v, want %s", lock, err, want)
		}
	}
}

func TestNewSessionSurvivesSharing(t *testing.T) {
	forNewSessionPlans(t, func(t *testing.T, p *Plan) {
		must := func(err error) {
			t.Helper()
			if err != nil {
				t.Fatal(err)
			}
		}
		rec := mustRecord(t, p)
		var file, scenario bytes.Buffer
		must(rec.SaveTrace(&file))
		opened, err := OpenTrace(&file)
		must(err)
		link, err := rec.Link(0)
		must(err)
		linked, _, err := OpenLink(t.Context(), link, nil)
		must(err)
		must(rec.Save(&scenario))
		saved := mustRecord(t, mustBind(t, mustParse(t, scenario.String()), nil))

		for name, got := range map[string]*Recording{"trace": opened, "link": linked, "scenario": saved} {
			if !got.Plan.World.NewSession {
				t.Errorf("the %s has lost the option", name)
			}
			if !slices.Equal(got.Trace.Summary().Landmarks, rec.Trace.Summary().Landmarks) {
				t.Errorf("the %s gives another run", name)
			}
		}
		if !slices.Equal(eventLines(t, opened.Trace), eventLines(t, rec.Trace)) {
			t.Error("the trace file has other events")
		}
	})
}

func TestSummaryTellsLateRelease(t *testing.T) {
	got := strings.Join(recap.Of(recordLesson(t, "after-expiry", nil).Trace).Sentences(), " ")
	const want = "still thought it held it. At 10.008 s, c1 continued in a new session. At 10.009 s, c1 deleted c2's znode lock-node. " +
		"At 10.012 s, c3 acquired the lock before c2 had released it."
	if !strings.Contains(got, want) {
		t.Errorf("got %q, want it to contain %q", got, want)
	}
}
