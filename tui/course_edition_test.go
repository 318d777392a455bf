package tui

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"lockstep/internal/repotest/uitest"
	"lockstep/scenarios"
)

const restagedItem = "watch.last-check"

// resumeWith opens restagedItem from a progress file that has the given fields.
func resumeWith(t *testing.T, fields string) *driver {
	opts := freshHome(t)
	opts.Progress = filepath.Join(t.TempDir(), "progress.json")
	opts.NoQuiz = true
	text := fmt.Sprintf(`{"version": 1, "lessons": {}, "position": %q, %s}`, restagedItem, fields)
	if err := os.WriteFile(opts.Progress, []byte(text), 0o666); err != nil {
		t.Fatal(err)
	}
	return resume(t, opts, restagedItem)
}

func expectPlace(t *testing.T, d *driver, edition, step int) {
	t.Helper()
	gotStep, _ := d.top().(stepper).Step()
	if got := shownRun(d).Plan.Scenario.Edition(); got != edition || gotStep != step {
		t.Errorf("at step %d of edition %d, want step %d of edition %d:\n%s", gotStep, got, step, edition, d.screen())
	}
}

func TestCourseResumesInSavedEdition(t *testing.T) {
	latest := scenarios.LatestEdition("last-check")
	expectPlace(t, resumeWith(t, `"step": 3`), 1, 3)
	expectPlace(t, resumeWith(t, `"step": 3, "edition": 2`), 2, 3)
	expectPlace(t, resumeWith(t, `"step": 1`), latest, 1)
	expectPlace(t, resumeWith(t, `"step": 3, "edition": 99`), latest, 1)
}

func TestCourseMovesToLatestEdition(t *testing.T) {
	latest := scenarios.LatestEdition("last-check")
	d := resumeWith(t, `"step": 2`)
	d.expectText("This is edition 1 of the lesson. Press U")
	d.press("right")
	d = resume(t, d.opts, restagedItem)
	expectPlace(t, d, 1, 3)
	d.press("U")
	expectPlace(t, d, latest, 1)
	d.press("right")
	expectPlace(t, resume(t, d.opts, restagedItem), latest, 2)
}

func TestPlayerOffersLatestEdition(t *testing.T) {
	d := startShow(t, uitest.RecordEdition(t, "orphan", 1, "fixed", "true"))
	d.expectText("This is edition 1 of the lesson")
	d.press("U")
	expectPlace(t, d, scenarios.LatestEdition("orphan"), 1)
	if got := shownRun(d).Plan.Overrides(); !slices.Equal(got, []string{"fixed=true"}) {
		t.Errorf("the parameters are %v", got)
	}
	if strings.Contains(d.text(), "edition") {
		t.Errorf("the latest edition has a notice:\n%s", d.screen())
	}
	d.press("U", "no newer edition")
}
