package findings_test

import (
	"testing"

	"lockstep/internal/analysis/findings"
)

func TestFinishDoesNotCoverErrorBeforeFirstMove(t *testing.T) {
	before := findings.Finding{Kind: findings.Error, Status: findings.Violation, Event: 10}
	after := findings.Finding{Kind: findings.Error, Status: findings.Violation, Event: 30}
	report := findings.Report{
		Findings: []findings.Finding{before, after},
		Ending:   &findings.Ending{Kind: findings.Recovered, Errors: []findings.Finding{after}},
	}
	if got := report.BesideEnding(); len(got) != 1 || got[0].Event != before.Event {
		t.Errorf("got %+v, want only the error at event %d", got, before.Event)
	}
}
