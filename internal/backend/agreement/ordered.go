package agreement

import (
	"context"
	"fmt"
	"strings"

	"lockstep/internal/analysis/realverdict"
	"lockstep/internal/backend"
	"lockstep/internal/backend/replayable"
	"lockstep/scenarios"
)

// compareOrdered makes the target follow an ordered run. Like comparePlan, it returns an error only if ctx has ended or
// the servers are unavailable.
func compareOrdered(ctx context.Context, t *backend.Target, simulated *scenarios.Recording) (*CaseResult, error) {
	r := newResult(simulated.Plan)
	if err := replayable.Check(simulated); err != nil {
		r.Skipped = err.Error()
		return r, nil
	}
	followed, err := t.Confirm(ctx, simulated)
	if err != nil {
		return r.withError(ctx, err)
	}
	r.Verdict = followed.Result.Verdict
	r.Agrees = r.Verdict.Agrees()
	r.Versions = []string{r.Verdict.Server}
	r.Report = &Report{Plan: simulated.Plan, Rows: []Row{}, Attempt: 1}
	if !r.Agrees {
		r.First = describe(r.Verdict.Difference)
	}
	return r, nil
}

// describe returns a difference in English, for the JSON key that runs on the real clock have too.
func describe(d *realverdict.Difference) string {
	where := strings.TrimSpace(d.Client + " " + d.Subject)
	return fmt.Sprintf("after %d events, %s (%s): simulated %q, real %q", d.Event, d.Kind, where, d.Simulated, d.Real)
}
