package scenarios

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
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
		counted, err := Count(t.Context(), p, 0)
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
