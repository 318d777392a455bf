package scenarios

import (
	"bytes"
	"strings"
	"testing"

	"lockstep/internal/repotest/tier"
	"lockstep/internal/text/edition"
	"lockstep/trace"
)

func recordEdition(t *testing.T, lesson string, n int, values map[string]string) *Recording {
	t.Helper()
	s, err := LessonEdition(lesson, n)
	if err != nil {
		t.Fatal(err)
	}
	return mustRecord(t, mustBind(t, s, values))
}

// A trace of a former edition embeds its source, which is then validated in full.
func TestFormerEditionsAreValid(t *testing.T) {
	tier.Slow(t)
	for _, name := range Names() {
		for n := firstEdition; n < LatestEdition(name); n++ {
			r, err := reopenTrace(recordEdition(t, name, n, nil))
			if err != nil {
				t.Errorf("%s: %v", edition.FormerFile(name, n), err)
			} else if got := r.Plan.Scenario.Edition(); got != n {
				t.Errorf("a trace of edition %d of %s opens as edition %d", n, name, got)
			}
		}
	}
}

func reopenTrace(r *Recording) (*Recording, error) {
	var file bytes.Buffer
	if err := r.SaveTrace(&file); err != nil {
		return nil, err
	}
	return OpenTrace(&file)
}

func TestChangedRunsKeepTheirEdition(t *testing.T) {
	changes := map[string]func(r *Recording) (*Recording, error){
		"none":  func(r *Recording) (*Recording, error) { return r, nil },
		"trace": reopenTrace,
		"branch": func(r *Recording) (*Recording, error) {
			return r.Branch(t.Context(), mustOptions(t, r, r.Steps()[1].End).Faults()[0].Move, nil)
		},
		"other lock": func(r *Recording) (*Recording, error) { return r.WithOtherLock(t.Context(), "herd", nil) },
		"parameter": func(r *Recording) (*Recording, error) {
			return mustRecord(t, mustBind(t, r.Plan.Scenario, map[string]string{"fixed": "true"})), nil
		},
		"edit": func(r *Recording) (*Recording, error) {
			p, err := r.Plan.WithScript("mine.star", r.Plan.Repair().Inlined())
			if err != nil {
				return nil, err
			}
			edited, _ := mustRerun(t, r, p)
			return edited, nil
		},
	}
	for n := 1; n <= 2; n++ {
		for name, change := range changes {
			r, err := change(recordEdition(t, "orphan", n, nil))
			if err != nil {
				t.Fatalf("%s: %v", name, err)
			}
			link, err := r.Link(0)
			if err != nil {
				t.Fatalf("%s: %v", name, err)
			}
			linked, _, err := OpenLink(t.Context(), link, nil)
			if err != nil {
				t.Fatalf("%s: %v", name, err)
			}
			_, differs := trace.Difference(r.Trace, linked.Trace)
			if differs || linked.Plan.Scenario.Edition() != n {
				t.Errorf("%s of edition %d: %s opens another run", name, n, link)
			}
			if namesEdition := strings.Contains(link, ",edition="); namesEdition != (n > 1) {
				t.Errorf("%s of edition %d has the link %s", name, n, link)
			}
		}
	}
}

func TestSavedScenarioKeepsItsEdition(t *testing.T) {
	for n := 1; n <= 2; n++ {
		r := recordEdition(t, "orphan", n, nil)
		var file strings.Builder
		if err := r.Save(&file); err != nil {
			t.Fatal(err)
		}
		saved := mustRecord(t, mustBind(t, mustParse(t, file.String()), nil))
		if at, differs := trace.Difference(r.Trace, saved.Trace); differs {
			t.Errorf("edition %d differs at event %d once it is saved", n, at)
		}
	}
}

func TestInvalidEditions(t *testing.T) {
	for link, want := range map[string]string{
		"lesson=orphan,edition=0":      "the edition must be a positive integer",
		"lesson=orphan,edition=latest": "the edition must be a positive integer",
		"lesson=orphan,edition=":       "the edition must be a positive integer",
		"lesson=orphan,edition=99":     "the lesson orphan has no edition 99",
		"lesson=orphn,edition=2":       "did you mean orphan?",
		"lesson=former/orphan.1":       "unknown lesson",
		"edition=2":                    "the link has no lesson",
	} {
		if _, _, err := OpenLink(t.Context(), link, nil); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", link, err, want)
		}
	}
}
