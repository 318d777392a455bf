package lifeline_test

import (
	"strings"
	"testing"

	"lockstep/internal/presentation/lifeline"
	"lockstep/internal/repotest/uitest"
)

func TestLeaseExpiresAtItsDeadline(t *testing.T) {
	const want = "expired at 10.004 s" // the server removes the key at 10.103 s
	rec := uitest.Record(t, "redis-delete")
	run, c := lifeline.Of(rec), rec.Trace.Cursor()
	var rows []string
	for _, step := range rec.Steps() {
		c.Seek(step.End)
		if strip := run.At(c, lifeline.Options{Rows: 2}); strip != nil {
			rows = append(rows, describe(strip)...)
		}
	}
	if got := strings.Join(rows, "\n"); !strings.Contains(got, want) {
		t.Errorf("no lifeline has %q:\n%s", want, got)
	}
}
