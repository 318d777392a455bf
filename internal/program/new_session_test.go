package program

import (
	"path/filepath"
	"strings"
	"testing"

	"lockstep/internal/check/faultbudget"
	"lockstep/internal/program/judge"
)

func TestExpiredHolderReleasesInItsNewSession(t *testing.T) {
	t.Parallel()
	command, dir := build(t, "python", true)
	o := options(append(command, filepath.Join(dir, "late_release.py"))...)
	o.Budget = &faultbudget.Budget{faultbudget.Expiry: 1}
	o.Runs = shortSearch
	expect(t, mustCheck(t, o), judge.Exclusion, "")
}

func TestVerdictLeadsWithUnconfirmedViolation(t *testing.T) {
	for name, out := range map[string]*CheckResult{
		"not repeated": {rejected: map[judge.Property]Schedule{judge.Exclusion: mustParse(t, "1o,1a")}},
		"interrupted":  {unconfirmed: []*judge.Violation{{Property: judge.Exclusion}}, interrupted: true},
	} {
		want := "INCONCLUSIVE: a possible violation was not confirmed (" + describeProperty(judge.Exclusion)
		if got := out.Verdict(); !strings.HasPrefix(got, want) {
			t.Errorf("%s: got %q, want it to start with %q", name, got, want)
		}
	}
}
