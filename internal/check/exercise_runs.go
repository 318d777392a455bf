package check

import (
	"context"
	"slices"
	"strconv"
	"time"

	"lockstep/scenarios"
	"lockstep/trace/fault"
)

// This file holds the single simulator runs that complete the grade of an answer that has failed no trial.

// runScripts records in out any failure that only a timed run can show. If the exercise has no properties, the
// scenario's script stands in for them. Otherwise the script is not used, because its timing suits only one lock. If
// the goal includes reuse, the lock must not rely on its lease to become available after a release, not even
// if that release follows a contested takeover from a crashed holder.
func (out *LockVerdict) runScripts(ctx context.Context, p *scenarios.Plan) error {
	if !p.Exercise.HasProperties() {
		f, err := scriptFailure(ctx, p, unavoidableIn(ctx, p))
		out.setScriptFailure(f, p, scriptedRun)
		return err
	}
	if !serviceOf(p).Leases || !hasTrial(p, scenarios.Reuse) {
		return nil
	}
	acquire, release := firstRound(p)
	timed := unscripted(p, []scenarios.JobTask{acquire, release}, latecomerJob(p))
	f, err := scriptFailure(ctx, timed, pardonNothing)
	if err == nil && f == nil && slices.ContainsFunc(p.Trials(), allowsCrash) {
		timed = contestedTakeover(p)
		f, err = scriptFailure(ctx, timed, pardonNothing)
		if f != nil && f.Kind == Stuck {
			return nil // the run may have ended before a long lease did, and the trials have covered recovery
		}
	}
	latecomer := timed.Processes[len(timed.Processes)-1]
	latecomerFailed := f != nil && f.Kind == UnexpectedError && f.client == latecomer
	if latecomerFailed && !slices.Contains(f.Run.Result.Acquired, latecomer) {
		f.symptom = stillTaken
		timed.Promises.Progress = true // so that the latecomer's timeout counts when the run is judged
	}
	out.setScriptFailure(f, timed, scenarios.Reuse)
	return err
}

func allowsCrash(t scenarios.Trial) bool { return t.Plan.Exercise.Breaks[fault.Crash] > 0 }

// latecomerJob returns a job that starts just after a release, and fails if the lock stays taken until a lease expires.
func latecomerJob(p *scenarios.Plan) []scenarios.JobTask {
	acquire, release := firstRound(p)
	acquire.For = p.World.Redis.Lease / 2
	return []scenarios.JobTask{{Does: "wait", For: p.World.Redis.Lease / 4}, acquire, release}
}

// contestedTakeover returns a plan in which two clients find the lock of a crashed holder at the same time. A latecomer
// starts when the winner has released it.
func contestedTakeover(p *scenarios.Plan) *scenarios.Plan {
	acquire, release := firstRound(p)
	job := []scenarios.JobTask{acquire, {Does: "hold", For: p.World.Redis.Lease / 10}, release}
	p = unscripted(p, job, job, job, latecomerJob(p))
	holder, rivals, latecomer := p.Processes[0], p.Processes[1:3], p.Processes[3]
	p.Script = []scenarios.ScriptStep{
		{Kind: scenarios.Start, Targets: []string{holder}},
		{Kind: scenarios.Until, Until: scenarios.Condition{Who: holder, State: scenarios.Holds}},
		{Kind: scenarios.Inject, Fault: fault.Fault{Kind: fault.Crash, Node: holder}},
		{Kind: scenarios.Wait, For: 2 * p.World.Redis.Lease},
		{Kind: scenarios.Start, Targets: rivals},
		{Kind: scenarios.Until, Until: scenarios.Condition{Who: scenarios.Somebody, State: scenarios.Done}},
		{Kind: scenarios.Start, Targets: []string{latecomer}},
	}
	return p
}

// setScriptFailure records f, the result of scriptFailure for p, as a violation of the given property.
func (out *LockVerdict) setScriptFailure(f *Counterexample, p *scenarios.Plan, property scenarios.GoalProperty) {
	if f == nil {
		return
	}
	if reason := unsupportedReason(f.Run.Stopped); reason != "" {
		out.addDoubt(reason)
		return
	}
	out.Mistake = f
	out.Property = property
	out.Plan = p
	out.Budget = Budget{}
	out.faults = [numAllFaults]int{}
}

// firstRound returns the first acquire in the plan's jobs, without its timeout, and the matching release.
func firstRound(p *scenarios.Plan) (acquire, release scenarios.JobTask) {
	acquire = scenarios.JobTask{Does: "acquire", Lock: p.Locks[0]}
	job := p.Job(p.Processes[0])
	for setsRounds(job) {
		job = job[0].Do
	}
	if i := slices.IndexFunc(job, func(t scenarios.JobTask) bool { return t.Does == "acquire" }); i >= 0 {
		acquire.Lock = job[i].Lock
		acquire.Mode = job[i].Mode
	}
	release = acquire
	release.Does = "release"
	return acquire, release
}

// unscripted returns a copy of p that has one client for each job, and only starts them all.
func unscripted(p *scenarios.Plan, jobs ...[]scenarios.JobTask) *scenarios.Plan {
	c := *p.Untimed(0) // marks the plan as different from its scenario
	c.Processes = nil
	c.Invariants = nil
	c.Expect = nil
	c.Card = scenarios.Card{}
	for i := range jobs {
		c.Processes = append(c.Processes, "c"+strconv.Itoa(i+1))
	}
	c.Script = []scenarios.ScriptStep{{Kind: scenarios.Start, Targets: []string{scenarios.AllProcesses}}}
	return c.WithJobs(jobs)
}

// wasteNotes describes how a right answer is more wasteful than the exercise's solution, if there is one.
func wasteNotes(ctx context.Context, p *scenarios.Plan) []string {
	if p.Exercise.Solution == nil {
		return nil
	}
	reference := *p
	reference.Recipe = p.Exercise.Solution
	answer, ok := measureCost(ctx, p)
	solution, solutionOK := measureCost(ctx, &reference)
	switch {
	case !ok || !solutionOK:
	case answer.polls && !solution.polls:
		return []string{gradeText.T("note.polls")}
	case answer.needlessWakeups > solution.needlessWakeups && !hasTrial(p, scenarios.NoHerd):
		return []string{gradeText.T("note.herd")}
	case answer.duration > solution.duration+time.Second:
		return []string{gradeText.T("note.slow")}
	}
	return nil
}

// cost describes a run in which several clients contend for the lock.
type cost struct {
	polls           bool // longer holds cause more requests
	needlessWakeups int
	duration        time.Duration
}

// measureCost runs the plan's lock with short and with long holds. It returns false if either run fails.
func measureCost(ctx context.Context, p *scenarios.Plan) (c cost, ok bool) {
	acquire, release := firstRound(p)
	clients := max(exerciseClients, ContendingClients(p)+1)
	var requests [2]int
	for i, hold := range []time.Duration{p.World.Redis.Lease / 10, p.World.Redis.Lease / 2} {
		job := []scenarios.JobTask{acquire, {Does: "hold", For: hold}, release}
		r, err := scenarios.RunInSimulator(ctx, unscripted(p, slices.Repeat([][]scenarios.JobTask{job}, clients)...), 0)
		if err != nil {
			return c, false
		}
		requests[i] = r.Requests["total"]
		c.needlessWakeups = r.InVain
		c.duration = time.Duration(r.DurationMS) * time.Millisecond
	}
	c.polls = requests[1] > requests[0]
	return c, true
}
