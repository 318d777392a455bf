package check

import (
	"slices"

	"lockstep/internal/check/store"
	"lockstep/internal/i18n"
	"lockstep/internal/recipe"
	"lockstep/internal/service"
	"lockstep/scenarios"
)

// assumptions lists what the verdict relies on, besides its bounds.
func (out *LockVerdict) assumptions() []string {
	p, b := out.Plan, out.Budget
	var all []string
	if !out.randomOnly {
		all = append(all, messagesFor(p).T("assume.server"))
	}
	all = append(all, out.holdAssumptions()...)
	if serviceOf(p).Sessions && b[LostRequest]+b[LostReply]+b[LostConnection] > 0 {
		all = append(all, msg.T("assume.session"))
	}
	all = append(all, out.expiryAssumptions()...)
	if usesWallClock(p) && out.faults[clockJump] == 0 {
		all = append(all, msg.T("assume.clocks"))
	}
	if out.sawTimeout {
		all = append(all, msg.T("assume.timeout"))
	}
	all = append(all, out.environmentAssumptions()...)
	if out.ignoredDelays {
		all = append(all, msg.T("assume.any-delay"))
	}
	if len(p.Processes) == 1 && out.Mistake == nil {
		all = append(all, msg.T("assume.alone"))
	}
	if serviceOf(p).Tree && p.Recipe.MayUseTTL() {
		all = append(all, msg.T("assume.ttl"))
	}
	if p.Recipe.Dialect() == recipe.SQLite {
		return append(all, msg.T("assume.sqlite"))
	}
	for _, key := range serviceOf(p).Assumptions {
		all = append(all, msg.T(key))
	}
	return all
}

// holdAssumptions describes how long the clients hold the lock.
func (out *LockVerdict) holdAssumptions() []string {
	p := out.Plan
	timing := withinLease
	if f := out.Found(); f != nil {
		timing = f.timing
	}
	hold, lease := holdTime(p), p.World.Redis.Lease
	key := "assume.hold"
	usesLeases := serviceOf(p).Leases && out.mayHaveLeases()
	dependsOnHold := out.holdLimited && out.Mistake == nil // a run with a longer hold might have changed the verdict
	switch {
	case timing == relaxedLease:
		hold, lease = longLease/2, longLease
	case !usesLeases && !dependsOnHold:
		return []string{msg.T("assume.any-hold")}
	case !usesLeases:
		key = "assume.hold-only"
	case hold < lease && timing == withinLease && out.Budget[Expiry] == 0:
		key = "assume.lease"
	}
	all := []string{msg.T(key, "hold", hold, "lease", lease)}
	for i, d := range holdTimes(p) {
		if d > 0 && d < holdTime(p) {
			all = append(all, msg.T("assume.shorter-hold", "who", p.Processes[i], "hold", d))
		}
	}
	return all
}

// environmentAssumptions describes the ways in which the check's environment is still more forgiving than a real one.
func (out *LockVerdict) environmentAssumptions() (all []string) {
	add := func(applies bool, text string) {
		if applies && out.Mistake == nil {
			all = append(all, text)
		}
	}
	p := out.Plan
	add(!out.trialOf(secondRoundUse).isComplete && rounds(p) == 1, envMsg.T("assume.no-return"))
	add(!out.trialOf(laterSequenceUse).isComplete && usesSequenceNumbers(p), envMsg.T("assume.sequence"))
	presets := presetZnodes(p)
	add(presets != nil && !isExercise(p), envMsg.T("assume.znodes", "paths", i18n.ListAll(presets)))
	add(out.sampledOrders, envMsg.T("assume.child-order", "n", store.MaxPermuted))
	add(out.randomOnly && observesChildOrder(p), envMsg.T("assume.hash-order"))
	add(out.untriedModes != nil, envMsg.T("assume.modes", "modes", quoteModes(out.untriedModes)))
	add(serviceOf(p).Sessions && !isExercise(p), envMsg.T("assume.servers-run")) // the grader has runs of its own with a failover
	add(!canOccur(partition, p), envMsg.T("assume.no-partition"))                // no flag tries one, so "Not tried" cannot name it
	add(out.randomOnly && out.Budget[Takeover] > 0 && serviceOf(p).Topology == service.Replicated, envMsg.T("assume.failover"))
	add(out.Budget[Deletion] > 0, envMsg.T("assume.deletion"))
	add(out.isAlwaysShared() && !out.trialOf(keptPermitsUse).isComplete, envMsg.T("assume.permits"))
	add(out.idleReaders, envMsg.T("assume.readers"))
	add(out.sawFaultError, envMsg.T("assume.fault-errors"))
	add(out.missingZnodes != nil, out.missingZnodes.assumption(p.Recipe))
	add(out.outOfTries != nil, out.outOfTriesAssumption(p.Recipe))
	add(out.slowLivelock, envMsg.T("assume.slow-livelock", "pause", longSleep))
	return append(all, out.useFindings(assumes)...)
}

// presetZnodes returns the paths of the initial znodes, except those that only set a sequence number.
func presetZnodes(p *scenarios.Plan) (paths []string) {
	for _, z := range p.World.Tree {
		if z.Next == 0 {
			paths = append(paths, z.Path)
		}
	}
	return paths
}

// particularAssumptions is like assumptions, without those that hold for every lock. The help and the manual state those.
func (out *LockVerdict) particularAssumptions() []string {
	general := []string{messagesFor(out.Plan).T("assume.server"), msg.T("assume.any-hold"), msg.T("assume.session"),
		envMsg.T("assume.servers-run"), envMsg.T("assume.deletion"),
		envMsg.T("assume.fault-errors"), out.missingZnodes.assumption(out.Plan.Recipe)}
	return slices.DeleteFunc(out.assumptions(), func(text string) bool { return slices.Contains(general, text) })
}

// surveyAssumptions is like particularAssumptions for the first outcome of a survey. It leaves out those that another case has
// lifted.
func (out *LockVerdict) surveyAssumptions(cases []*LockVerdict) []string {
	returns := slices.ContainsFunc(cases, func(c *LockVerdict) bool { return c.rounds() > 1 })
	isLifted := func(text string) bool { return returns && text == envMsg.T("assume.no-return") }
	return slices.DeleteFunc(out.particularAssumptions(), isLifted)
}
