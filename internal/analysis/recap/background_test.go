package recap

import (
	"testing"
	"time"

	"lockstep/internal/analysis/findings"
	"lockstep/trace"
)

func TestRecoveryExplainsWaitsOnlyAfterCrash(t *testing.T) {
	for name, c := range map[string]struct {
		vacancy findings.Vacancy
		want    bool
	}{
		"no vacancy": {findings.Vacancy{}, false},
		"no crash":   {findings.Vacancy{Length: time.Second, Crashed: trace.NoNode}, false},
		"crash":      {findings.Vacancy{Length: time.Second, Crashed: 1}, true},
	} {
		if got := explainsWaits(&findings.Ending{Kind: findings.Recovered, Vacancy: c.vacancy}); got != c.want {
			t.Errorf("%s: got %v, want %v", name, got, c.want)
		}
	}
}
