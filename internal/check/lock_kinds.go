package check

import (
	"context"

	"lockstep/internal/analysis/cause"
	"lockstep/internal/analysis/cause/fromtrace"
	"lockstep/internal/recipe"
	"lockstep/scenarios"
)

// lockKinds returns the kind of the ZooKeeper lock that has failed. If the evidence fits several kinds, it returns them all,
// and the lock is offered only a fix that suits each.
func (ce *Counterexample) lockKinds() cause.Locks {
	r := ce.Run.Plan.Recipe
	queues := fromtrace.CountQueues(ce.Run.Trace)
	mutex := cause.OneZnode
	if queues > 0 {
		mutex = cause.Queue
	}
	switch {
	case len(r.Modes()) > 0 && !declaresSharing(r): // its settings may be missing
		return mutex | cause.ReadWrite
	case r.Permits <= 1:
		return mutex
	case !declaresSharing(r):
		return cause.Semaphore
	}
	kinds := sharingKinds(ce.Run.Plan)
	switch {
	case kinds == 0:
		return mutex
	case queues > 1: // one of them may be a mutex that guards the others
		return kinds | cause.Queue
	}
	return kinds
}

// declaresSharing reports whether a recipe has both settings that let several clients hold the lock.
func declaresSharing(r *recipe.Recipe) bool { return r.Permits > 1 && r.Defines("share") }

// sharingKinds returns the kinds that the permits of a lock's modes fit. It returns none if each mode excludes its like, as in
// a multi-lock.
func sharingKinds(p *scenarios.Plan) cause.Locks {
	const either = cause.Semaphore | cause.ReadWrite
	places := p.Recipe.Permits
	modes := p.Recipe.Modes()
	hasModes := len(modes) > 0
	if len(p.Recipe.DeclaredModes()) == 0 {
		modes = append(modes, "")
	}
	if len(p.Locks) == 0 {
		return either
	}
	var takesOne, takesAll bool // some mode takes one permit; some mode takes all of them
	for _, mode := range modes {
		g := grantAlone(context.Background(), p, scenarios.JobTask{Does: "acquire", Lock: p.Locks[0], Mode: mode})
		switch {
		case g.holds == nil && !hasModes: // the bug strikes even a lone client
			return cause.Semaphore
		case g.holds == nil:
			return either
		case g.holds[0].Resources != nil, g.holds[0].Permits(places) == places:
			takesAll = true
		case g.holds[0].Permits(places) == 1:
			takesOne = true
		default:
			return either
		}
	}
	switch {
	case !takesOne:
		return 0
	case !takesAll:
		return cause.Semaphore
	case places < len(p.Processes): // it also limits its readers
		return either
	}
	return cause.ReadWrite
}
