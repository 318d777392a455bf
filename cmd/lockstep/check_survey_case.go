package main

import (
	"cmp"
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"lockstep/internal/check"
	"lockstep/scenarios"
)

// A caseRun checks one case of a survey. Several run at once, so it has a copy of the command, and knows of the other cases
// only through its premise.
type caseRun struct {
	checkCommand
	cmd     *cobra.Command
	premise premise

	row        *caseResult // nil if the failures so far leave the case nothing to try
	retryNotes []string    // see [survey]
}

// runCase checks one case, and then the course's trials of it.
func (r *caseRun) runCase(ctx context.Context, sc check.Case) (*caseResult, error) {
	p, o := r.fit(sc)
	row, err := r.searchCase(ctx, sc, p, o)
	if err != nil || r.premise.keepsGrowing { // no trial of such a lock ends either
		return row, err
	}
	load := r.workload
	load.Writes = sc.Workload.Writes || load.Writes
	o, done := r.withFlags(o)
	defer done()
	out, err := sc.TryCourse(ctx, row.outcome, r.plan, load, o)
	if err != nil || out == row.outcome {
		return row, err
	}
	return &caseResult{name: sc.Name, outcome: out, clients: len(out.Plan.Processes)}, nil
}

// withFlags completes the options of a case that [checkCommand.check] does not run. Calling done erases its progress.
func (r *caseRun) withFlags(o check.Options) (_ check.Options, done func()) {
	o.HoldChosen = r.workload.Hold > 0
	o.Open = r.open()
	o.Progress, done = r.progress()
	return o, done
}

// searchCase checks a case with a retry, if the case calls for one and --again does not say otherwise.
func (r *caseRun) searchCase(ctx context.Context, sc check.Case, p *scenarios.Plan, o check.Options) (*caseResult, error) {
	clients := sc.RetryClients(p)
	if clients == 0 || !r.mayRetry {
		return r.checkRow(ctx, sc, p, o, r.retries)
	}
	retried, err := r.checkRow(ctx, sc, p.LimitClients(clients), o, 1)
	if err != nil {
		return nil, err
	}
	if retried.clients < len(p.Processes) && retried.outcome.Holds() {
		r.retryNotes = []string{surveyText.N("retry", retried.clients)}
	}
	if retried.outcome.Holds() && retried.clients == len(p.Processes) {
		return retried, nil
	}
	// Without the retry, the search covers every client, gets further within its limits, and gives a simpler counterexample.
	plain, err := r.checkRow(ctx, sc, p, o, 0)
	if err != nil || retried.outcome.Uncontended() { // too few clients for the permits are no reason to doubt the lock
		return plain, err
	}
	if retried.outcome.Unsupported() { // nor is a retry that nobody asked for and that Lockstep cannot run
		r.retryNotes = retried.outcome.Reasons()
		return plain, nil
	}
	if retried.status() == check.Inconclusive && plain.status() == check.Inconclusive {
		plain.outcome.Certain = min(plain.outcome.Certain, retried.outcome.Certain) // the case needs both searches
	}
	if plain.status() == check.WorstStatus([]*check.LockVerdict{plain.outcome, retried.outcome}) {
		return plain, nil
	}
	return retried, nil
}

// fit returns the plan and options for a case, which may have fewer clients unless --all-faults is given.
func (r *caseRun) fit(sc check.Case) (*scenarios.Plan, check.Options) {
	if r.allFaults {
		return r.plan, r.options
	}
	p, o := sc.Quicken(r.plan, r.options)
	if r.cmd.Flags().Changed("states") { // the user's limit replaces the default
		return p, r.options
	}
	if r.premise.isDecided {
		return p, o.Undecisive()
	}
	return p, o
}

// retryStates is the default limit of a search to which the survey adds a retry. It keeps that to seconds.
const retryStates = 500_000

func (r *caseRun) checkRow(ctx context.Context, sc check.Case, p *scenarios.Plan, o check.Options, retries int) (*caseResult, error) {
	load := r.workload
	load.Rounds = cmp.Or(sc.Workload.Rounds, load.Rounds)
	load.Timeout = cmp.Or(sc.Workload.Timeout, load.Timeout)
	load.Hold = cmp.Or(sc.Workload.Hold, load.Hold)
	load.Writes = sc.Workload.Writes || load.Writes
	o = sc.Options(o)
	if retries != r.retries {
		o.MostStates = cmp.Or(r.statesLimit(r.cmd), o.MostStates, retryStates)
		sc.Flags += fmt.Sprintf(" --again %d", retries)
	}
	out, err := r.check(ctx, p, load, retries, o)
	if err != nil {
		return nil, err
	}
	if out.Budget[check.Crash] > o.Budget[check.Crash] { // a small use has needed more crashes
		sc.Flags = out.Budget.Flags()
	}
	clients := cmp.Or(out.Settled, len(p.Processes))
	return &caseResult{name: sc.Name, outcome: out, clients: clients, retries: retries, flags: sc.Flags, bounds: sc.Bounds}, nil
}

// runExtraCase returns nil if the failures so far leave the case nothing to try.
func (r *caseRun) runExtraCase(ctx context.Context, name string) (*caseResult, error) {
	p, o := r.fit(check.Case{})
	o.MostStates = cmp.Or(r.statesLimit(r.cmd), o.MostStates)
	o, done := r.withFlags(o)
	defer done()
	c, err := check.RunExtraCase(ctx, name, p, r.workload, r.retries, o, r.premise.survived)
	if c == nil || err != nil {
		return nil, err
	}
	return &caseResult{name: name, outcome: c.Outcome, clients: cmp.Or(c.Outcome.Settled, len(p.Processes)), retries: c.Retries,
		flags: c.Flags, bounds: c.Bounds, briefBounds: c.BriefBounds, description: c.Description, stall: c.Stall}, nil
}
