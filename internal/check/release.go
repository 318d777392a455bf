package check

import (
	"cmp"
	"context"
	"slices"
	"time"

	"lockstep/internal/check/store"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// A lease expires eventually, so a release that leaves the lock taken never blocks anyone forever. The search has no
// clock and cannot tell such a release from one that works. This file finds it by comparing timed runs.

const (
	briefHold = 100 * time.Millisecond
	// handoverSlack is the smallest difference between two waits that counts. It exceeds a few round trips and polls.
	handoverSlack = time.Second
	// maxHandover is how long the latecomer of a handover waits for the lock.
	maxHandover = time.Minute
)

// handover describes a run in which a latecomer requests the lock after other clients have used it briefly.
type handover struct {
	plan        *scenarios.Plan
	earlier     int               // number of earlier clients, which is enough to take every permit
	first, late scenarios.JobTask // acquires of the earlier clients and of the latecomer
	hold        time.Duration
	timeout     time.Duration // of the latecomer's acquire
	crash       bool          // the earlier clients crash instead of releasing the lock
	muchLater   bool          // the latecomer starts when all leases have expired
}

// checkRelease returns the outcome for a release that does not free the lock, or nil if it finds none.
func checkRelease(ctx context.Context, mixes []*scenarios.Plan) *LockVerdict {
	p := randomRunPlan(mixes[0], &Options{})
	acquires := releasedAcquires(mixes)
	earlier := max(1, ContendingClients(p)-1)
	hold := min(briefHold, cmp.Or(holdTime(mixes[0]), briefHold))
	if len(p.Processes) <= earlier {
		return nil
	}
	for _, first := range acquires {
		for _, late := range acquires {
			if first.Lock != late.Lock {
				continue
			}
			h := handover{plan: p, earlier: earlier, first: first, late: late, hold: hold, timeout: maxHandover}
			if out := h.check(ctx); out != nil {
				return out
			}
		}
	}
	return nil
}

// releasedAcquires returns an acquire for each lock and mode in the jobs that release a lock.
func releasedAcquires(mixes []*scenarios.Plan) (all []scenarios.JobTask) {
	collect := func(t scenarios.JobTask) bool {
		isSame := func(a scenarios.JobTask) bool { return a.Lock == t.Lock && a.Mode == t.Mode }
		if t.Does == "acquire" && !slices.ContainsFunc(all, isSame) {
			all = append(all, scenarios.JobTask{Does: "acquire", Lock: t.Lock, Mode: t.Mode})
		}
		return false
	}
	for _, p := range mixes {
		for _, name := range p.Processes {
			if job := p.Job(name); hasTask(job, "release") {
				anyTask(job, collect)
			}
		}
	}
	return all
}

// check returns a failed outcome if the latecomer must wait for an expiry, and waits as long after a release as after a
// crash. A lock that is merely slow, or whose release shortens the lease, meets only one of these conditions.
func (h handover) check(ctx context.Context) *LockVerdict {
	afterRelease, ok := h.wait(ctx)
	if !ok || afterRelease < handoverSlack {
		return nil
	}
	crashed := h
	crashed.crash = true
	if afterCrash, ok := crashed.wait(ctx); !ok || afterRelease < afterCrash-handoverSlack/2 {
		return nil
	}
	crashed.muchLater = true
	afterExpiry, ok := crashed.wait(ctx)
	if !ok || afterRelease < afterExpiry+handoverSlack {
		return nil
	}
	h.timeout = afterExpiry.Truncate(briefHold) + handoverSlack // keeps the counterexample short
	p := h.scenario()
	f := &Counterexample{Kind: Stuck, client: p.Processes[len(p.Processes)-1], symptom: notReleased, steps: len(p.Script)}
	if f.recordScript(ctx, p, p.Script, 0) == nil {
		return nil
	}
	return &LockVerdict{Result: &Result{Mistake: f, sawLeases: true}, Plan: p}
}

// wait returns the time that the latecomer needs to acquire the lock, or its timeout if it fails. It returns false if
// the run does not complete, as when the lock needs its scenario's own jobs.
func (h handover) wait(ctx context.Context) (time.Duration, bool) {
	p := h.scenario()
	p.Script = append(p.Script, scenarios.ScriptStep{Kind: scenarios.Finish})
	world, err := scenarios.Simulate(p.Setup(0, false))
	if err != nil {
		return 0, false
	}
	defer world.Close()
	if _, err := scenarios.Run(ctx, p, world, 0); err != nil {
		return 0, false
	}
	late := world.Trace().Summary().Proc(trace.Node(len(p.Processes) - 1))
	if late.Started < 0 { // the run ended while it waited for an earlier client
		return 0, false
	}
	if late.Acquired < 0 {
		return h.timeout, true
	}
	return late.Acquired.Sub(late.Started), true
}

// scenario returns the plan of the run. The earlier clients stay connected after their release.
func (h handover) scenario() *scenarios.Plan {
	use := func(acquire scenarios.JobTask) []scenarios.JobTask {
		return []scenarios.JobTask{acquire, {Does: "hold", For: h.hold}, {Does: "release", Lock: acquire.Lock, Mode: acquire.Mode}}
	}
	h.late.For = h.timeout
	jobs := slices.Repeat([][]scenarios.JobTask{append(use(h.first), scenarios.JobTask{Does: "wait"})}, h.earlier)
	p := unscripted(h.plan, append(jobs, []scenarios.JobTask{{Does: "try", Do: use(h.late)}})...)
	p.Script = nil
	startUntil := func(name string, state scenarios.ConditionState) {
		p.Script = append(p.Script, scenarios.ScriptStep{Kind: scenarios.Start, Targets: []string{name}},
			scenarios.ScriptStep{Kind: scenarios.Until, Until: scenarios.Condition{Who: name, State: state}})
	}
	for _, name := range p.Processes[:h.earlier] {
		startUntil(name, scenarios.Holds)
		if h.crash {
			p.Script = append(p.Script, scenarios.ScriptStep{Kind: scenarios.Inject, Fault: fault.Fault{Kind: fault.Crash, Node: name}})
		}
	}
	p.Script = append(p.Script, scenarios.ScriptStep{Kind: scenarios.Wait, For: 2 * briefHold})
	if h.muchLater {
		p.Script = append(p.Script, scenarios.ScriptStep{Kind: scenarios.Skip, For: store.ClockJump})
	}
	for _, name := range p.Processes[:h.earlier] {
		if !h.crash { // a latecomer that arrives during a slow release may rightly sleep until the lease expires
			p.Script = append(p.Script, scenarios.ScriptStep{Kind: scenarios.Until, Until: scenarios.Condition{Who: name, State: scenarios.Idle}})
		}
	}
	startUntil(p.Processes[h.earlier], scenarios.Done)
	return p
}
