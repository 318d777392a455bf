package check

import (
	"lockstep/internal/recipe"
	"lockstep/scenarios"
)

// An attempt holds the inputs of one search from the initial state.
type attempt struct {
	plan        *scenarios.Plan
	options     Options
	abstraction recipe.Abstraction
}

// attempts decides when [Search] starts over, and with which inputs.
//
// Search ends, because each restart moves one of these settings forward, and resets only those of a later item:
//
//  1. Errors go from excused to strict.
//  2. The abstraction goes from the usual one to none, and from either to the one that ignores delays.
//  3. Counters go from exact to ranked, and then to exact for good. Jobs gain an idle end, once. The set of temporary znodes
//     grows, which takes a complete search, and the recipe deletes only finitely many names in one.
type attempts struct {
	first   attempt // each change of the abstraction starts from its plan and options
	current attempt
	growing *Result // stopped at a growing value; it stands unless the search that ignores delays is conclusive
}

func newAttempts(p *scenarios.Plan, o Options) attempts {
	usual := recipe.Abstraction{WidenLoops: true, IgnoreDelays: o.ignoreDelays || serviceOf(p).Sessions}
	first := attempt{plan: p, options: o, abstraction: usual}
	return attempts{first: first, current: first}
}

// advance takes the searcher of the current attempt. It returns the final result, or else prepares another attempt and
// returns nil.
func (a *attempts) advance(s *searcher) *Result {
	if a.current.refine(s) {
		return nil
	}
	r := s.result
	switch {
	case a.growing != nil:
		if s.tooCoarse || !r.isConclusive() {
			r = a.growing
		}
	case s.tooCoarse: // only a widened loop or an ignored delay sets it, so the exact search does not
		a.restartWith(recipe.Abstraction{})
		return nil
	case r.unbounded && !r.ignoredDelays: // the growing value may be only a backoff counter
		a.growing = r
		a.restartWith(recipe.Abstraction{WidenLoops: true, IgnoreDelays: true})
		return nil
	}
	p := a.first.plan
	o := a.first.options
	exclusionHeld := r.Status() == Pass && len(p.Processes) > 1 && !p.UsesAccount()
	if r.excusedError && exclusionHeld && !o.strictErrors {
		o.strictErrors = true // exclusion held, so the expired record was not the lock and excuses no error
		*a = newAttempts(p, o)
		return nil
	}
	return r
}

func (a *attempts) restartWith(abstraction recipe.Abstraction) {
	a.current = a.first
	a.current.abstraction = abstraction
}

// refine adapts the plan or the options to what s has learned about the lock, and reports whether it has changed them.
func (a *attempt) refine(s *searcher) bool {
	switch {
	case s.result.Mistake != nil:
		return false
	case s.counters.restartWith != nil:
		a.options = *s.counters.restartWith
	case s.needsIdle:
		a.plan = withIdleEnd(a.plan)
	case s.result.Complete && s.observed.temporaryZnodes != a.options.temporaryZnodes:
		a.options.temporaryZnodes = s.observed.temporaryZnodes
	default:
		return false
	}
	return true
}
