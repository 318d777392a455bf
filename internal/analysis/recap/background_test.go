package recap_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"lockstep/internal/analysis/findings"
	"lockstep/internal/analysis/recap"
	"lockstep/trace"
)

func TestRecoveryExplainsWaitsOnlyAfterCrash(t *testing.T) {
	rec := record(t, "lock: queue", "start: c2, wait: 1s, crash: c1")
	c1, _ := rec.Trace.NodeNamed("c1")
	isPeriodOfWait := func(sentence string) bool { return strings.HasPrefix(sentence, "From ") }
	for name, c := range map[string]struct {
		vacancy      findings.Vacancy
		explainsWait bool
	}{
		"no vacancy": {findings.Vacancy{}, false},
		"no crash":   {findings.Vacancy{Length: time.Second, Crashed: trace.NoNode}, false},
		"crash":      {findings.Vacancy{Length: time.Second, Crashed: c1}, true},
	} {
		report := *rec.Findings()
		report.Ending = &findings.Ending{Kind: findings.Recovered, Vacancy: c.vacancy}
		background := recap.Background(rec.Trace, &report)
		if isOmitted := !slices.ContainsFunc(background, isPeriodOfWait); isOmitted != c.explainsWait {
			t.Errorf("%s: got %q, want the wait omitted = %t", name, background, c.explainsWait)
		}
	}
}
