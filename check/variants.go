package check

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"lockstep/check/internal/store"
	"lockstep/internal/i18n"
	"lockstep/scenarios"
	"lockstep/zk"
)

var envMsg = i18n.Area("environment")

// A plan describes a lock's first use: each client requests it once, and sequence numbers start at 0. Varying either in
// the main search would multiply its states, so each has a small check of its own, with few clients and no faults.

const (
	// laterSequence is the alternative first sequence number. Its successor has one more digit.
	laterSequence = 9

	variantStates, variantRuns = 20_000, 10 // limits for each variant
)

// coverage records what a check has tried besides the plans that it was given.
type coverage struct {
	triedReturn, triedSequence bool     // the search of that variant was complete and found no violation
	untriedModes               []string // see noteUntriedModes
}

// variantPlans returns the plans on which the variants are based, and the number of clients that can exhaust the lock.
func (pr *prober) variantPlans() (mixes []*scenarios.Plan, clients int) {
	clients = max(2, ContendingClients(pr.out.Plan))
	for _, mixes = range pr.sizes {
		if len(mixes[0].Processes) >= clients {
			break
		}
	}
	return mixes, clients
}

// checkVariant checks the plans that apply derives, which returns nil for a plan that has no such variant. It sets
// *passed if the search was complete and found no violation.
func (pr *prober) checkVariant(ctx context.Context, apply func(*scenarios.Plan) *scenarios.Plan, passed *bool) (*Outcome, error) {
	if !pr.wantsVariants() {
		return nil, nil
	}
	var mixes []*scenarios.Plan
	originals, clients := pr.variantPlans()
	for _, p := range originals {
		if len(p.Always) > 0 { // invariants may name any client, and describe only the scenario's own jobs
			continue
		}
		if variant := apply(firstClients(p, clients)); variant != nil {
			mixes = append(mixes, variant)
		}
	}
	if mixes == nil {
		return nil, nil
	}
	o := new(Case).Options(pr.options)
	o.ignoreDelays = pr.out.ignoredDelays
	o.Requests = 0
	o.MostStates = min(cmp.Or(o.MostStates, variantStates), variantStates)
	if o.Runs >= 0 {
		o.Runs = min(cmp.Or(o.Runs, variantRuns), variantRuns)
	}
	variant, err := searchSizes(ctx, [][]*scenarios.Plan{mixes}, o)
	if err == nil && variant.Mistake == nil {
		err = variant.crossCheck(ctx, mixes, &o)
	}
	if err != nil || variant.Mistake != nil {
		return variant, err
	}
	*passed = variant.Complete && variant.Fencing == nil
	return nil, nil
}

// firstClients returns a copy of p with at most n clients and no limit on requests.
func firstClients(p *scenarios.Plan, n int) *scenarios.Plan {
	c := *p
	c.Mend.Requests = 0
	if len(p.Processes) <= n {
		return &c
	}
	c.Processes = p.Processes[:n]
	var jobs [][]scenarios.Task
	for _, name := range c.Processes {
		jobs = append(jobs, p.Job(name))
	}
	return c.WithJobs(jobs)
}

// withSecondRound returns a plan in which every client requests the lock again after its last release. It returns nil
// unless every job ends with a release, as a job that specifies its rounds does not.
func withSecondRound(p *scenarios.Plan) *scenarios.Plan {
	for _, name := range p.Processes {
		job := p.Job(name)
		for len(job) == 1 && job[0].Does == "try" {
			job = job[0].Do
		}
		if len(job) == 0 || job[len(job)-1].Does != "release" {
			return nil
		}
	}
	return Workload{Rounds: 2}.Apply(firstClients(p, 2))
}

// withLaterSequence returns a plan in which the children of each lock's znode are numbered from laterSequence. It
// returns nil if the recipe creates no sequential znodes, or if the scenario sets up a lock's znode itself.
func withLaterSequence(p *scenarios.Plan) *scenarios.Plan {
	if !usesSequenceNumbers(p) {
		return nil
	}
	c := *p
	for _, name := range p.Locks {
		path := serviceOf(p).Path(name)
		if slices.ContainsFunc(p.World.Tree, func(z zk.Znode) bool { return strings.HasPrefix(z.Path+"/", path+"/") }) {
			return nil
		}
		c.World.Tree = append(slices.Clip(c.World.Tree), zk.Znode{Path: path, Next: laterSequence})
	}
	return &c
}

func usesSequenceNumbers(p *scenarios.Plan) bool {
	return serviceOf(p).Tree && visibleStat(p.Recipe, &Options{}).Sequence
}

// environmentAssumptions describes the ways in which the check's environment is still more forgiving than a real one.
func (out *Outcome) environmentAssumptions() (all []string) {
	add := func(applies bool, text string) {
		if applies && out.Mistake == nil {
			all = append(all, text)
		}
	}
	p := out.Plan
	add(out.triedReturn, envMsg.T("assume.return"))
	add(!out.triedReturn && rounds(p) == 1, envMsg.T("assume.no-return"))
	add(out.triedSequence, envMsg.T("assume.later-sequence", "n", laterSequence))
	add(!out.triedSequence && usesSequenceNumbers(p), envMsg.T("assume.sequence"))
	add(out.sampledOrders, envMsg.T("assume.child-order", "n", store.MaxPermuted))
	add(out.randomOnly && observesChildOrder(p), envMsg.T("assume.hash-order"))
	add(out.untriedModes != nil, envMsg.T("assume.modes", "modes", quoteModes(out.untriedModes)))
	add(out.Budget[Deletion] > 0, envMsg.T("assume.deletion"))
	add(ContendingClients(p) > 2, envMsg.T("assume.permits"))
	add(out.sawFaultError, envMsg.T("assume.fault-errors"))
	add(out.missingZnodes != nil, out.missingZnodes.assumption(p.Recipe))
	add(out.outOfTries != nil, out.outOfTriesAssumption(p.Recipe))
	add(out.slowLivelock, envMsg.T("assume.slow-livelock", "pause", longSleep))
	return all
}
