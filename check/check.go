package check

import (
	"cmp"
	"context"

	"lockstep/scenarios"
)

// Outcome is the result of [Simplest], with the bounds that it applies to.
type Outcome struct {
	*Result
	Plan    *scenarios.Plan
	Budget  Budget
	Certain int // the largest number of clients for which the search was conclusive and found no bug

	faults [allFaults]int
}

// The default numbers of random runs, after a conclusive search and without one.
const crossCheckRuns, soleRuns = 100, 500

// Simplest checks a lock with both engines. Each element of sizes holds the [Mixes] for one number of clients, the
// smallest first. It reports a counterexample with as few clients as possible, and without faults if there is one.
func Simplest(ctx context.Context, sizes [][]*scenarios.Plan, o Options) (*Outcome, error) {
	out, err := searchSizes(ctx, sizes, o)
	if err != nil {
		return nil, err
	}
	if out.Mistake == nil {
		return out, out.crossCheck(ctx, sizes[len(sizes)-1], &o)
	}
	if o.Budget != (Budget{}) {
		const effort = 50_000 // the verdict is known, so a simpler counterexample is not worth a long search
		o.Budget, o.MostStates = Budget{}, min(cmp.Or(o.MostStates, effort), effort)
		if faultless, err := searchSizes(ctx, sizes, o); err != nil || faultless.Mistake != nil {
			return faultless, err
		}
	}
	return out, nil
}

func searchSizes(ctx context.Context, sizes [][]*scenarios.Plan, o Options) (*Outcome, error) {
	out := &Outcome{Budget: o.Budget, faults: o.faults()}
	var fencing *Finding
	for _, mixes := range sizes {
		for i, p := range mixes {
			remaining := o
			if i > 0 && o.MostStates > 0 {
				remaining.MostStates = max(1, o.MostStates-out.States)
			}
			r, err := Search(ctx, p, remaining)
			if err != nil {
				return nil, err
			}
			if out.Plan = p; i == 0 {
				out.Result = r
			} else {
				out.merge(r)
			}
			o.ignoreDelays = r.anyDelay
			fencing = cmp.Or(fencing, r.Fencing)
			if out.Fencing = fencing; !out.Complete {
				return out, nil
			}
		}
		if out.Holds() {
			out.Certain = len(out.Plan.Processes)
		}
	}
	return out, nil
}

// crossCheck runs the second engine, and rules out a vacuous pass.
func (out *Outcome) crossCheck(ctx context.Context, mixes []*scenarios.Plan, o *Options) error {
	proved, runs := out.Holds(), cmp.Or(o.Runs, soleRuns)
	if proved || out.limited {
		runs = cmp.Or(o.Runs, crossCheckRuns)
	}
	for _, out.Plan = range mixes {
		share := (max(runs, 0) + len(mixes) - 1) / len(mixes)
		if err := randomRuns(ctx, out.Plan, o, share, proved && out.Plan.World.Servers == 1, out.Result); err != nil || out.Mistake != nil {
			return err
		}
	}
	if out.Runs > 0 && !out.acquired {
		out.doubt(msg.T("doubt.never-acquired"))
	}
	if out.Uncontended() {
		out.Certain = 0
		out.doubt(msg.T("doubt.uncontended", "n", len(out.Plan.Processes), "places", out.Plan.Recipe.Places))
	}
	for f, n := range out.faults {
		if out.randomOnly && n > 0 && !out.firedAtRandom[f] {
			out.Unfired = append(out.Unfired, Fault(f))
		}
	}
	return nil
}

// Uncontended reports whether the lock has enough permits for all clients at once, so that exclusion was not tested.
func (out *Outcome) Uncontended() bool {
	return out.Mistake == nil && out.Complete && out.acquired && len(out.Plan.Processes) > 1 && out.Plan.Recipe.Places > 1 &&
		out.demand <= out.Plan.Recipe.Places
}

// exerciseClients is enough for most bugs, where the scenario lets the number be chosen.
const exerciseClients = 3

// AddExerciseFaults sets the budget of each fault that the plan's exercise names.
func (o *Options) AddExerciseFaults(p *scenarios.Plan) {
	for f, kind := range simulatorFaults {
		if n, named := p.Mend.Breaks[kind]; named {
			o.Budget[f] = n
		}
	}
}

// Task checks the exercise of a scenario with the faults that it names. Without an exercise, one client may crash.
func Task(ctx context.Context, p *scenarios.Plan, o Options) (*Outcome, error) {
	o.AddExerciseFaults(p)
	if p.Mend.Ask == "" {
		o.Budget[Crash] = 1
	}
	o.Runs = cmp.Or(o.Runs, crossCheckRuns/2) // a learner is waiting, perhaps in a browser
	few, err := Plan(p.Few(max(exerciseClients, ContendingClients(p))), p.Mend.Again)
	if err != nil {
		return nil, err
	}
	return Simplest(ctx, [][]*scenarios.Plan{{few}}, o)
}

// ContendingClients returns how many clients it takes to exhaust the permits of a small semaphore, and otherwise 0.
func ContendingClients(p *scenarios.Plan) int {
	const small = 5
	if p.Recipe.Places > small || p.Recipe.Modes() != nil {
		return 0
	}
	return p.Recipe.Places + 1
}
