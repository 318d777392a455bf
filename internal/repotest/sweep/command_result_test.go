package sweep

import (
	"testing"

	"lockstep/internal/repotest/tier"
)

// These runs have the sentences of a result that few others have.
func TestPrintedResultsAreTrue(t *testing.T) {
	tier.Slow(t)
	for _, lesson := range []string{"election", "redlock-slow", "controller-epoch", "foreign-child", "finale", "testdata/cases/impatient.yaml",
		"testdata/scenarios/empty-release.yaml"} {
		t.Run(lesson, func(t *testing.T) {
			rec := recordLesson(t, lesson)
			d := show(rec, "")
			d.printed = printSummary(t, rec)
			for _, f := range auditDisplay(d, nil).findings {
				t.Errorf("%s: %q", f.class, f.text)
			}
		})
	}
}
