package check

import (
	"cmp"
	"context"
	"math"
	"slices"

	"lockstep/scenarios"
)

// Unless it is basic, a use is about as large as the main search, so both limits on states grow with that; see tryUses.
const (
	allUsesStates = 60_000 // budget that the uses of one check share
	oneUseStates  = 20_000 // most that one use may take of it
	advisedGrowth = 10     // factor by which the verdict suggests raising a limit that a use has reached

	basicUseRuns    = 10 // number of random runs after the search of a basic use
	fallbackUseRuns = 50 // and after that of any other, if it is inconclusive
)

// A useTrial is the result of a use that has not failed the check.
type useTrial struct {
	name       string
	clients    int
	faults     Budget
	isComplete bool            // the search was conclusive
	finding    *Counterexample // a violation, or nil
	severity   severity        // of the finding

	advisedStates int // a value of [Options.MostStates] that lets the search go further, or 0 if that did not stop it
}

// coverage records what a check has tried besides the plans that it was given.
type coverage struct {
	trials        []useTrial
	failedUse     string          // name of the use in which the counterexample was found, or ""
	useRounds     int             // see use.rounds
	untriedModes  []string        // see noteUntriedModes
	choseClients  bool            // the caller has left the number of clients to the checker
	idleReaders   bool            // writers use the account, but readers do not
	notes         courseNotes     // see [Case.TryCourse]
	courseMistake *Counterexample // what the course's trials have found, if the search has found a bug too
}

// tryUses checks each use that fits the lock, until one fails.
func (pr *prober) tryUses(ctx context.Context) (*LockVerdict, error) {
	s := newSubject(ctx, pr)
	mainStates := pr.mainStates()
	statesLeft := allUsesStates + 2*mainStates
	for _, u := range uses {
		if !pr.allows(u) || !u.when(s) {
			continue
		}
		plans := slices.DeleteFunc(u.plans(s), pr.hasTooManyClients)
		if len(plans) == 0 {
			continue
		}
		states := oneUseStates
		if !u.isBasic {
			states += mainStates
		}
		limit := min(states, statesLeft/2) // half is left for the uses that follow
		if u.states > 0 {
			states = max(states, u.states)
			limit = states
		}
		o := s.optionsFor(u, limit)
		found, isComplete, err := u.check(ctx, plans, o)
		if err != nil {
			return nil, err
		}
		if u.states == 0 {
			statesLeft -= found.States
		}
		trial := useTrial{name: u.name, clients: len(found.Plan.Processes), faults: found.Budget, isComplete: isComplete}
		if !u.isBasic && found.States > o.MostStates {
			trial.advisedStates = advisedGrowth * states
		}
		trial.finding, trial.severity = pr.judge(u, found)
		if trial.finding != nil && trial.severity == fails {
			found.failedUse = u.name
			found.useRounds = u.rounds
			return found, nil
		}
		pr.out.addTrial(trial, found)
	}
	return nil, nil
}

// mainStates returns the size of the main search, or the caller's limit on it, which thus raises the budget of the uses.
func (pr *prober) mainStates() int {
	const largest = math.MaxInt / (2 * advisedGrowth) // its multiples must not overflow
	return max(pr.out.States, min(pr.options.MostStates, largest))
}

// allows reports whether the state of the check permits a use, whatever the kind of lock.
func (pr *prober) allows(u use) bool {
	switch {
	case pr.out.Plan.Exercise.HasProperties():
		return false // an exercise specifies its own trials
	case u.faults == withoutFaults && pr.options.skipVariants:
		return false
	}
	return pr.out.Holds() || u.isBasic
}

func (pr *prober) hasTooManyClients(p *scenarios.Plan) bool {
	if pr.options.Open.Clients {
		return len(p.Processes) > MaxClients
	}
	return len(p.Processes) > len(pr.largestPlans()[0].Processes)
}

func (s *subject) optionsFor(u use, states int) Options {
	o := (&Case{Name: faultlessCase}).Options(s.options)
	switch u.faults {
	case faultsOfCheck:
		o.Budget = s.options.Budget
	case twoCrashes:
		o.Budget = Budget{Crash: 2}
	case crashPerPermit:
		o.Budget = Budget{Crash: s.capacity()}
	}
	o.ignoreDelays = s.out.ignoredDelays
	o.piledUp = s.out.piledUp
	o.ignorePiles = s.out.Holds()
	o.AmpleStates = 0
	o.Requests = 0 // the limit applies to the clients of the main search
	o.MostStates = max(1, min(cmp.Or(o.MostStates, states), states))
	if u.sharing != nil {
		o.goal = u.sharing(s)
		o.ignoreWakeups = true
	}
	return o
}

// check runs both engines on the plans of a use, and reports whether the search was conclusive.
func (u *use) check(ctx context.Context, plans []*scenarios.Plan, o Options) (out *LockVerdict, isComplete bool, err error) {
	sizes := [][]*scenarios.Plan{plans}
	out, err = searchSizes(ctx, sizes, o)
	if err != nil {
		return nil, false, err
	}
	if out.Mistake != nil {
		out, err = preferFaultless(ctx, out, sizes, o)
		return out, false, err
	}
	isComplete = out.Holds() // crossCheck also doubts a use that does not exhaust the permits
	runs := fallbackUseRuns
	if u.isBasic {
		runs = basicUseRuns
	} else if isComplete || u.sharing != nil {
		return out, isComplete, nil
	}
	o.Runs = min(cmp.Or(o.Runs, runs), runs)
	return out, isComplete, out.crossCheck(ctx, plans, &o)
}

// judge returns what the check of a use adds to the main search, or nil, and how that affects the verdict.
func (pr *prober) judge(u use, found *LockVerdict) (*Counterexample, severity) {
	f := found.Mistake
	atMostWarns := u.severity
	if atMostWarns == fails {
		atMostWarns = warns
	}
	switch {
	case u.sharing != nil:
		return unsharedFinding(f), u.severity
	case f == nil && pr.out.Fencing == nil:
		return found.Fencing, atMostWarns
	case found.Budget[Crash] > pr.options.Budget[Crash] && !pr.options.Open.Crashes:
		return f, atMostWarns // it needs more faults than the caller allows
	}
	return f, u.severity
}

// unsharedFinding returns f if its client waits for a holder with which it could share the lock, and otherwise nil.
func unsharedFinding(f *Counterexample) *Counterexample {
	if f == nil {
		return nil
	}
	f.noteUnshared()
	if f.symptom != unshared && f.symptom != unsharedLivelock {
		return nil
	}
	return f
}

func (out *LockVerdict) addTrial(t useTrial, found *LockVerdict) {
	out.trials = append(out.trials, t)
	if t.severity == fails {
		out.missedWakeup = worseWakeup(out.missedWakeup, found.missedWakeup)
	}
	out.Unreached = intersect(out.Unreached, found.unreachedSoFar)
}

// trialOf returns the trial of a use, or the zero value if the use was not tried.
func (c *coverage) trialOf(name string) useTrial {
	for _, t := range c.trials {
		if t.name == name {
			return t
		}
	}
	return useTrial{}
}

// addTrials adds the trials of another case of a survey. It keeps one trial of each use, and prefers one with a finding.
func (c *coverage) addTrials(others []useTrial) {
	c.trials = slices.Clone(c.trials)
	for _, other := range others {
		i := slices.IndexFunc(c.trials, func(t useTrial) bool { return t.name == other.name })
		if i < 0 {
			c.trials = append(c.trials, other)
		} else if c.trials[i].finding == nil && other.finding != nil {
			c.trials[i] = other
		}
	}
}
