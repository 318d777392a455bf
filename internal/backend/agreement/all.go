package agreement

import (
	"context"
	"errors"
	"slices"
	"sync"

	"golang.org/x/sync/errgroup"

	"lockstep/internal/analysis/realverdict"
	"lockstep/internal/backend"
	"lockstep/internal/recipe"
	"lockstep/internal/zookeeper/zkclient"
	"lockstep/scenarios"
)

// This file runs many scenarios on both the simulator and real servers and compares the results.

// CaseResult is the outcome of comparing one scenario.
type CaseResult struct {
	Scenario string `json:"scenario"`
	Title    string `json:"title"`
	Agrees   bool   `json:"agrees"`
	Skipped  string `json:"left_out,omitempty"` // reason why the scenario was not compared
	Failed   string `json:"failed,omitempty"`   // error message of a failed run
	Limit    error  `json:"-"`                  // set if the scenario was skipped because it exceeds a server limit

	// Inconclusive is set, and Report is nil, if the machine was too busy to tell whether the runs agree.
	Inconclusive string `json:"inconclusive,omitempty"`
	// Stalls holds the details of Inconclusive.
	Stalls *InconclusiveError `json:"-"`

	// Versions lists the versions that the servers reported, such as "ZooKeeper 3.8.0".
	Versions []string `json:"server_versions,omitempty"`
	// Verdict is set for an ordered run that the servers followed. Its Report has no rows.
	Verdict *realverdict.Comparison `json:"verdict,omitempty"`
	*Report
}

func newResult(p *scenarios.Plan) *CaseResult {
	return &CaseResult{Scenario: p.Scenario.Name(), Title: p.Scenario.Title}
}

// A Case is a run to compare.
type Case struct {
	Plan *scenarios.Plan
	Seed uint64
	// Ordered is the simulated run whose order of events the servers must follow. If it is nil, Plan runs on the real clock.
	Ordered *scenarios.Recording
}

// FailsAlike reports whether the runs break a rule, such as an expectation, but in the same way.
func (r *CaseResult) FailsAlike() bool {
	differs := func(row Row) bool { return !row.OK && row.Sim != row.Real }
	return r.Report != nil && !r.OK() && !slices.ContainsFunc(r.Rows, differs)
}

// parallelRuns is the maximum number of concurrent runs. It can exceed the number of CPUs because a run spends most of
// its time waiting.
const parallelRuns = 6

// VerifyAll runs each case on both the simulator and the target, and returns the comparisons in the order of cases. It calls
// progress after each case. If ctx ends or the servers become unavailable, it returns the results so far with an error.
func VerifyAll(ctx context.Context, t *backend.Target, cases []Case, progress func(*CaseResult)) ([]*CaseResult, error) {
	results := make([]*CaseResult, len(cases))
	err := compareTimed(ctx, t, cases, results, progress)
	for i, c := range cases { // one at a time, because each takes a fraction of a second
		if c.Ordered == nil || err != nil {
			continue
		}
		if results[i], err = compareOrdered(ctx, t, c.Ordered); err == nil {
			progress(results[i])
		}
	}
	return slices.DeleteFunc(results, func(r *CaseResult) bool { return r == nil }), err
}

// compareTimed compares the cases that run on the real clock, and stores each result at the index of its case.
func compareTimed(ctx context.Context, t *backend.Target, cases []Case, results []*CaseResult, progress func(*CaseResult)) error {
	var plans []*scenarios.Plan
	var caseOf []int // for each plan, the index of its case
	for i, c := range cases {
		if c.Ordered == nil {
			plans = append(plans, c.Plan)
			caseOf = append(caseOf, i)
		}
	}
	var mu sync.Mutex
	var servers sync.RWMutex
	versions := map[recipe.Service][]string{}
	for _, batch := range t.Batches(plans) {
		group, batchCtx := errgroup.WithContext(ctx)
		group.SetLimit(parallelRuns)
		for _, plan := range batch {
			i := caseOf[plan]
			group.Go(func() (err error) {
				if results[i], err = compareShared(batchCtx, t, cases[i].Plan, cases[i].Seed, &servers); err == nil {
					mu.Lock()
					defer mu.Unlock()
					progress(results[i])
				}
				return err
			})
		}
		if err := group.Wait(); err != nil {
			return err
		}
		for _, plan := range batch { // the runs have ended, so these connections do not count against their limit
			i := caseOf[plan]
			if service := plans[plan].Recipe.On; results[i].Report != nil {
				if len(versions[service]) == 0 {
					versions[service] = t.ServerVersions(ctx, plans[plan])
				}
				results[i].Versions = versions[service]
			}
		}
	}
	return nil
}

// compareShared calls comparePlan with a read lock on the servers mutex, so that other runs can proceed concurrently.
// Those runs share the connection limit of an existing ensemble. If this run cannot connect, compareShared therefore
// repeats it with the write lock held.
func compareShared(ctx context.Context, t *backend.Target, p *scenarios.Plan, seed uint64, servers *sync.RWMutex) (*CaseResult, error) {
	servers.RLock()
	r, err := comparePlan(ctx, t, p, seed)
	servers.RUnlock()
	if err == nil && backend.IsConnectionLimit(r.Limit) || t.Existing() && zkclient.Dropped(err) {
		servers.Lock()
		defer servers.Unlock()
		return comparePlan(ctx, t, p, seed)
	}
	return r, err
}

// comparePlan compares the simulated and real runs of one plan. It returns an error only if ctx has ended or the
// servers are unavailable. Other failures are recorded in the result.
func comparePlan(ctx context.Context, t *backend.Target, p *scenarios.Plan, seed uint64) (*CaseResult, error) {
	if ctx.Err() != nil {
		return nil, ctx.Err()
	}
	r := newResult(p)
	err := t.CheckPlan(p)
	if err != nil {
		r.Skipped = err.Error()
		return r, nil
	}
	r.Report, err = Run(ctx, p, seed, func(ctx context.Context, s scenarios.Setup) (scenarios.Backend, error) {
		return t.Open(ctx, p, s)
	})
	if err != nil {
		return r.withError(ctx, err)
	}
	r.Agrees = r.OK()
	if r.FailsAlike() {
		r.First = ""
	}
	return r, nil
}

// withError records why a run was skipped, failed or was inconclusive. It returns err instead if no later run can succeed either.
func (r *CaseResult) withError(ctx context.Context, err error) (*CaseResult, error) {
	switch {
	case errors.As(err, new(*UnsupportedError)):
		r.Skipped = err.Error()
	case backend.IsLimit(err):
		r.Skipped, r.Limit = err.Error(), err
	case errors.As(err, &r.Stalls):
		r.Inconclusive = err.Error()
	case ctx.Err() != nil || errors.As(err, new(backend.UnavailableError)):
		return nil, err
	default:
		r.Failed = err.Error()
	}
	return r, nil
}
