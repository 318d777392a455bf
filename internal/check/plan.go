package check

import (
	"errors"
	"time"

	"lockstep/internal/redis/fakeredis"
	"lockstep/internal/service"
	"lockstep/scenarios"
	"lockstep/zk"
)

// Plan prepares a scenario for checking. Only its clients, jobs, lock, world and invariants are used, not its script. A
// client whose job fails restarts the job, up to retries times.
func Plan(p *scenarios.Plan, retries int) (*scenarios.Plan, error) {
	switch {
	case !p.Recipe.IsLock():
		return nil, errors.New(msg.T("error.no-lock", "lock", p.Recipe.Name))
	case len(p.Processes) > MaxClients:
		return nil, errors.New(msg.T("error.clients", "n", len(p.Processes), "max", MaxClients))
	}
	return withRetries(p, retries), nil
}

func withRetries(p *scenarios.Plan, retries int) *scenarios.Plan {
	return mapJobs(p, func(original []scenarios.JobTask) []scenarios.JobTask {
		job := original
		for range retries {
			job = []scenarios.JobTask{{Does: "try", Do: original, Else: job}}
		}
		return job
	})
}

// Reduction: bounded workloads.
//
// Invariant: the search explores the clients, rounds and faults that it is given, and no more. All clients start in the
// initial state, and a late arrival is a delayed first request. A client that never arrives is covered only by a
// smaller plan or by a crash.
//
// Weakens: a PASS holds only within the bounds that the verdict prints. Other uses of the lock, such as a second round,
// are tried separately, with bounds of their own; see uses.go.
//
// Tests: TestSmallerPlansAreChecked, TestVariantsAreSavedAndReported.

// PlansBySize prepares the plans for [Run]: p and, if its number of clients is a parameter, every smaller version. If
// mixed is true, the clients use every combination of the lock's modes instead of the scenario's job, if that job is a
// single acquire, hold and release. For retries, see [Plan].
func PlansBySize(p *scenarios.Plan, w Workload, retries int, mixed bool) (sizes [][]*scenarios.Plan, err error) {
	if _, err := Plan(p, retries); err != nil {
		return nil, err
	}
	if mixed {
		if err := checkDefaultMode(p); err != nil {
			return nil, err
		}
	}
	modes := len(p.JobVariants())
	if declared := p.Recipe.DeclaredModes(); mixed && declared != nil {
		modes = len(declared)
	}
	for n, mixes := 1, 1; mixed && n <= len(p.Processes); n++ {
		mixes = mixes * (modes + n - 1) / n // the number of multisets of n modes
		if mixes > maxMixes {
			return nil, errors.New(msg.T("error.mixes", "n", len(p.Processes), "max", maxMixes))
		}
	}
	hold := Workload{Hold: w.Hold} // applied before Mixes, which splits the time among the holds of a downgrade
	w.Hold = 0
	for n := 1; n <= len(p.Processes); n++ {
		mixes := []*scenarios.Plan{hold.Apply(p.LimitClients(n))}
		if len(mixes[0].Processes) != n {
			continue
		}
		if mixed {
			mixes = Mixes(mixes[0])
		}
		for i := range mixes {
			mixes[i], err = Plan(w.Apply(mixes[i]), retries)
			if err != nil {
				return nil, err
			}
		}
		sizes = append(sizes, mixes)
	}
	return sizes, nil
}

// InOrder reports whether FIFO order is checked for p. That is the case if the recipe promises it and the plan has
// exactly one lock.
func InOrder(p *scenarios.Plan) bool {
	return (p.Recipe.InOrder || p.Promises.FIFO) && len(p.Locks) == 1
}

// Reduction: one server.
//
// Invariant: the search has one server, regardless of what the scenario specifies. It does not run for a recipe or a fault that
// needs several.
//
// Weakens: a PASS assumes that reads are never stale, as the verdict says. A check without a search never passes.
//
// Tests: TestPartitionsAndClockJumpsNeverPass.

// unsearchableReason returns the reason why only random runs can check a plan, or "" if the search can check it.
func unsearchableReason(p *scenarios.Plan, o *Options) string {
	switch {
	case serviceOf(p).Topology == service.Independent:
		return msg.T("beyond.masters")
	case needsReplicas(p):
		at, _ := p.Recipe.Uses("replicated")
		return msg.T("beyond.replicas", "at", position(p.Recipe, at))
	case o.Partitions > 0:
		return msg.T("beyond.partition")
	case o.ClockJumps > 0:
		return msg.T("beyond.clock-jump")
	}
	return ""
}

func needsReplicas(p *scenarios.Plan) bool {
	_, uses := p.Recipe.Uses("replicated")
	return uses
}

// standalonePlan returns the plan that the search explores. It has one server, and its clients hold the lock until they
// are ordered to release it.
func standalonePlan(p *scenarios.Plan) *scenarios.Plan {
	p = p.Untimed(0)
	w := &p.World
	w.Servers = 1
	w.Jitter = 0
	w.Latency = time.Millisecond
	w.Redis.Disk = fakeredis.Never
	w.Redis.Lag = 0
	w.Redis.Drift = 0
	w.Redis.Sentinels = 0
	p.Servers = scenarios.ServerNames(p.Recipe.On, *w)
	return p
}

// randomRunPlan returns the plan for random runs. The plan keeps the scenario's servers, except that a single server is
// replaced by a cluster if the check needs partitions or replicas.
func randomRunPlan(p *scenarios.Plan, o *Options) *scenarios.Plan {
	p = p.Untimed(0)
	switch w := &p.World; {
	case o.Partitions > 0 && w.Servers == 1:
		w.Servers = 3
		w.Tick = 2 * time.Second
		w.Timeout = 4 * time.Second
		w.TimeoutRange = zk.TimeoutRange{}
	case needsReplicas(p) && w.Servers == 1:
		w.Servers = 3
		w.Redis.Sentinels = 3
		w.Redis.DownAfter = 2 * time.Second
	case serviceOf(p).Sessions && o.Partitions == 0: // give a client time to reconnect before its session expires
		w.Timeout = max(w.Timeout, 6*time.Second)
		w.Tick = max(w.Tick, 500*time.Millisecond)
		if r := &w.TimeoutRange; r.Max != 0 {
			r.Max = max(r.Max, 6*time.Second)
		}
	}
	p.Servers = scenarios.ServerNames(p.Recipe.On, p.World)
	return p
}
