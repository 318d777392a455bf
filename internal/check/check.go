package check

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"lockstep/internal/recipe"
	"lockstep/scenarios"
)

// A LockVerdict says whether a lock is correct. It holds the result of [Run], and the plan and fault budget that it applies to.
type LockVerdict struct {
	*Result
	Plan    *scenarios.Plan
	Budget  Budget
	Certain int // largest number of clients for which the search was conclusive and found no bug

	Property scenarios.GoalProperty // the part of the goal that Mistake violates; set only by [Exercise]

	// Settled is the number of clients with which the check has made do, because more exceeded [Options.AmpleStates]. It is 0 if
	// the check has used all clients.
	Settled int

	faults [numAllFaults]int
}

// crossCheckRuns is the default number of random runs after a search that was conclusive, or stopped at a pile or at one of
// the caller's limits. fallbackRuns is the default after any other search.
const crossCheckRuns, fallbackRuns = 100, 500

// Run checks a lock with the exhaustive search and then, unless the search finds a bug, with random runs. Each element
// of sizes holds the [Mixes] for one number of clients, smallest first; see [PlansBySize]. Run reports a counterexample
// with as few clients as possible, and prefers one without faults.
//
// If a client reaches code that can never run, Run returns an error that matches [recipe.ErrInvalidCode].
func Run(ctx context.Context, sizes [][]*scenarios.Plan, o Options) (*LockVerdict, error) {
	out, err := rejectInvalidCode(findViolation(ctx, sizes, o))
	if err == nil {
		out.choseClients = o.Open.Clients
	}
	return out, err
}

// rejectInvalidCode turns a counterexample that stops at invalid code into an error, because it is no verdict on the lock.
func rejectInvalidCode(out *LockVerdict, err error) (*LockVerdict, error) {
	if err == nil && out.Mistake.stoppedBy(recipe.ErrInvalidCode) {
		return nil, out.Mistake.Run.Stopped
	}
	return out, err
}

// stoppedBy reports whether the finding's run halted with an error that matches target. ce may be nil.
func (ce *Counterexample) stoppedBy(target error) bool {
	return ce != nil && ce.Run != nil && errors.Is(ce.Run.Stopped, target)
}

func findViolation(ctx context.Context, sizes [][]*scenarios.Plan, o Options) (*LockVerdict, error) {
	searchCtx, cancel := reserveTimeForRuns(ctx, &o)
	defer cancel()
	out, err := searchSizes(searchCtx, sizes, o)
	if err != nil {
		return nil, err
	}
	if out.Mistake != nil {
		return preferFaultless(ctx, out, sizes, o)
	}
	if out.Settled > 0 {
		hasMore := func(mixes []*scenarios.Plan) bool { return len(mixes[0].Processes) > out.Settled }
		sizes = sizes[:slices.IndexFunc(sizes, hasMore)]
	}
	return runProbes(ctx, out, sizes, o)
}

// preferFaultless returns a counterexample without faults if a small search finds one, and otherwise out.
func preferFaultless(ctx context.Context, out *LockVerdict, sizes [][]*scenarios.Plan, o Options) (*LockVerdict, error) {
	if o.Budget != (Budget{}) {
		const maxStates = 50_000 // the verdict is known, so limit the search for a simpler counterexample
		o.Budget = Budget{}
		o.MostStates = min(cmp.Or(o.MostStates, maxStates), maxStates)
		o.ignoreWakeups = o.ignoreWakeups || !out.Mistake.idlesTooLong() // any other violation takes precedence
		if faultless, err := searchSizes(ctx, sizes, o); err != nil || faultless.Mistake != nil {
			return faultless, err
		}
	}
	return out, nil
}

// reserveTimeForRuns returns the context for a search. If ctx has a deadline, the search must leave a quarter of the
// remaining time for the random runs.
func reserveTimeForRuns(ctx context.Context, o *Options) (context.Context, context.CancelFunc) {
	if deadline, limited := ctx.Deadline(); limited && o.Runs >= 0 {
		return context.WithDeadline(ctx, deadline.Add(-time.Until(deadline)/4))
	}
	return ctx, func() {}
}

// searchSizes searches the sizes in turn, until one has a bug or cannot be completed.
func searchSizes(ctx context.Context, sizes [][]*scenarios.Plan, o Options) (*LockVerdict, error) {
	s := sizeSearch{options: o, out: &LockVerdict{Budget: o.Budget, faults: o.faultBudget()}}
	out, err := s.run(ctx, sizes)
	if err == nil {
		out.missedWakeup = s.missedWakeup
		out.failOnMissedWakeup(s.wakeupPlan)
	}
	return out, err
}

// A sizeSearch holds what the searches with fewer clients pass on to those with more.
type sizeSearch struct {
	options Options
	out     *LockVerdict // of the latest size

	fencing      *Counterexample
	missedWakeup *Counterexample
	wakeupPlan   *scenarios.Plan // in which missedWakeup was found
}

func (s *sizeSearch) run(ctx context.Context, sizes [][]*scenarios.Plan) (*LockVerdict, error) {
	out := s.out
	for size, mixes := range sizes {
		smaller := *out
		states, maySettle := s.stateLimit()
		if err := s.searchMixes(ctx, mixes, states); err != nil {
			return nil, err
		}
		isTooLarge := out.limit == "states" || out.limit == "memory"
		switch {
		case out.Mistake != nil:
			return out, nil
		case out.piledUp:
			return searchPastPile(ctx, out, sizes[size+1:], s.options)
		case isTooLarge && maySettle && out.Fencing == smaller.Fencing:
			smaller.Settled = len(smaller.Plan.Processes)
			return &smaller, nil
		case !out.Complete:
			return out, nil
		case out.Holds():
			out.Certain = len(out.Plan.Processes)
		}
	}
	return out, nil
}

// stateLimit returns the limit on states for the next size, and reports whether the check may do without that size.
func (s *sizeSearch) stateLimit() (states int, maySettle bool) {
	o, out := &s.options, s.out
	if o.AmpleStates > 0 && out.Result != nil && out.hasWaiter() {
		return min(o.AmpleStates, cmp.Or(o.MostStates, o.AmpleStates)), true
	}
	return o.MostStates, false
}

// hasWaiter reports whether the clients of a complete search want more permits than the lock has.
func (out *LockVerdict) hasWaiter() bool { return len(out.Plan.Processes) > 1 && !out.Uncontended() }

// searchMixes replaces s.out's result with that for one number of clients. The mixes share the limit on states.
func (s *sizeSearch) searchMixes(ctx context.Context, mixes []*scenarios.Plan, states int) error {
	out := s.out
	for i, p := range mixes {
		o := s.options
		o.MostStates = states
		if i > 0 && states > 0 {
			o.MostStates = max(1, states-out.States)
		}
		r, err := Search(ctx, p, o)
		if err != nil {
			return err
		}
		s.learn(p, r)
		out.Plan = p
		if i == 0 {
			out.Result = r
		} else {
			out.merge(r)
		}
		out.Fencing = s.fencing
		if !out.Complete {
			break
		}
	}
	return nil
}

// learn keeps the findings and settings of a search that outlive its size.
func (s *sizeSearch) learn(p *scenarios.Plan, r *Result) {
	s.options.ignoreDelays = r.ignoredDelays
	s.options.ranked = r.ranked
	s.fencing = cmp.Or(s.fencing, r.Fencing)
	if worst := worseWakeup(s.missedWakeup, r.missedWakeup); worst != s.missedWakeup {
		s.missedWakeup = worst
		s.wakeupPlan = p
	}
}

// crossCheck performs the random runs that follow a search. It also makes the verdict inconclusive if no client ever
// acquired the lock, or if the lock has enough permits for all clients at once.
func (out *LockVerdict) crossCheck(ctx context.Context, mixes []*scenarios.Plan, o *Options) error {
	proved := out.Holds()
	runs := cmp.Or(o.Runs, fallbackRuns)
	if proved || out.limit != "" || out.piledUp {
		runs = cmp.Or(o.Runs, crossCheckRuns)
	}
	for _, out.Plan = range mixes {
		share := (max(runs, 0) + len(mixes) - 1) / len(mixes)
		isModelled := out.Plan.World.Servers == 1
		progressProved := proved && isModelled && !out.slowLivelock
		if err := randomRuns(ctx, out.Plan, o, share, progressProved, out.Result); err != nil || out.Mistake != nil {
			return err
		}
	}
	if out.Runs > 0 && !out.everAcquired {
		out.addDoubt(msg.T("doubt.never-acquired"))
	}
	if out.Uncontended() && o.goal.together == 0 { // a test of sharing need not exhaust the permits
		out.Certain = 0
		out.addDoubt(msg.T("doubt.uncontended", "n", len(out.Plan.Processes), "places", out.Plan.Recipe.Permits))
	}
	for f, n := range out.faults {
		if out.randomOnly && n > 0 && !out.firedInRandomRuns[f] {
			out.Unfired = append(out.Unfired, Fault(f))
		}
	}
	return nil
}

// Uncontended reports whether the lock has enough permits for all clients at once, so that exclusion was not tested. It
// returns false unless the search was complete, found no bug and had several clients, one of which acquired the lock.
func (out *LockVerdict) Uncontended() bool {
	searchPassed := out.Mistake == nil && out.Complete && out.everAcquired
	if !searchPassed || len(out.Plan.Processes) < 2 {
		return false
	}
	return out.Plan.Recipe.Permits > 1 && out.totalPermits <= out.Plan.Recipe.Permits
}

// ContendingClients returns the number of clients needed to exceed the lock's permits. It returns 0 if the lock has
// modes or more than five permits.
func ContendingClients(p *scenarios.Plan) int {
	const maxPermits = 5
	if p.Recipe.Permits > maxPermits || p.Recipe.Modes() != nil {
		return 0
	}
	return p.Recipe.Permits + 1
}
