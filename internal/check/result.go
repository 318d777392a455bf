package check

import (
	"cmp"
	"errors"
	"slices"

	"lockstep/internal/check/store"
	"lockstep/scenarios"
)

// Options specifies the faults and limits of a check.
type Options struct {
	Budget   Budget
	Requests int // maximum requests per acquire; 0 uses the scenario's limit, if any

	// HoldChosen means that the user chose the plan's hold time. A counterexample then obeys it even on ZooKeeper, or
	// if it equals the default.
	HoldChosen bool

	Open Open // the bounds that the check may exceed in order to try other uses of the lock

	// Only random runs cover partitions and clock jumps, so a check with either never passes.
	Partitions int // maximum number of times that a ZooKeeper server is partitioned
	ClockJumps int // maximum number of times that a clock jumps past the expiry of all leases

	Runs       int // number of random runs; 0 selects a default, and a negative number disables them
	MostStates int // maximum number of states to explore; 0 means no limit
	MostBytes  int // maximum estimated memory for the search, in bytes; 0 means no limit

	// AmpleStates, if not 0, lets [Run] settle for fewer clients than it was given, once a search exceeds this many states or
	// the memory. It always keeps enough clients to make one wait.
	AmpleStates int

	// Late, Apart and Zxids each disable a state-space reduction. They make the search larger, but should never change
	// its verdict.
	Late  bool // deliver replies and notifications in separate steps
	Apart bool // do not treat clients as interchangeable
	Zxids bool // keep zxids in the state even if the recipe never reads one

	// Progress, if set, is called regularly during the search.
	Progress func(Size)

	// OnMemory, if set, receives each estimate that a search compares with MostBytes.
	OnMemory func(bytes int)

	// StagesPassed, if set, is called by [Exercise] with the number of leading stages that have passed so far. The grade
	// has the last word, because a later stage can expose a bug that belongs to an earlier one.
	StagesPassed func(stages int)

	skipVariants  bool             // skip the probes and uses that have no faults, because another check covers them
	isUndecisive  bool             // the search must stay short; see [Options.Undecisive]
	ignoreDelays  bool             // an earlier search in this check had to use recipe.Abstraction.IgnoreDelays
	ranked        store.CounterSet // counters that the search compares by rank; see rankIndex
	exactCounters bool             // comparing counters by rank has failed
	piledUp       bool             // an earlier search in this check has stopped at a pile
	ignorePiles   bool             // the lock has passed the main search, which a mere count must not overrule
	strictErrors  bool             // report errors even after a holder's lease has expired; see rules.strictErrors
	findRescue    bool             // look for a run that only a timer rescues
	replaceParent bool             // an operator may replace the lock's empty parent; see tryReplacedParent
	ignoreStuck   bool             // the search reports no blocked client; see searchPastExcusedBlocks
	alwaysPrompt  bool             // see modelInputs.alwaysPrompt
	ignoreWakeups bool             // the search reports no missed wakeup, as for the grader, which has findRescue
	goal          goal

	ignoreLeaseStalls bool // the search reports no lock-out that the end of a lease would end; see lease_stall.go

	temporaryZnodes nameSet // what an earlier search in this check has found; see lockZnodes
}

func (o *Options) requestLimit(p *scenarios.Plan) int {
	return cmp.Or(o.Requests, p.Exercise.Requests, p.Promises.Requests)
}

// Size describes how much of the state space a search has explored.
type Size struct {
	States int
	Steps  int // number of transitions explored
	Depth  int // distance from the initial state to the farthest state
	Bytes  int // estimated memory use
}

// Result is the outcome of a check.
type Result struct {
	Size
	Requests int             // limit on requests per acquire that was checked; 0 if none
	Complete bool            // every reachable state was explored
	Mistake  *Counterexample // a violation that is a bug in the lock
	Fencing  *Counterexample // a violation that can be made harmless only by fencing tokens
	Rescue   *Counterexample // a run in which no client holds the lock and only a timer wakes a waiter; set only by [Exercise]
	Doubts   []error         // reasons why finding no violation does not prove the lock correct
	Notes    []string        // ways in which a right answer is fragile or wasteful, or how a lagging server breaks the lock
	Stages   []Status        // Pass, Fail or Inconclusive for each stage that [Exercise] reached

	Runs      int     // number of completed random runs
	Unreached []int   // lines of the recipe that never ran
	Unfired   []Fault // requested faults that were never injected

	unreachedSoFar []int // like Unreached, but also set if the search stopped early

	missedWakeup *Counterexample // the worst missed wakeup of the search; see missed_wakeup.go

	restartFailure    *Counterexample   // a run in which a restart breaks a right answer; see tryRestart
	newSessionFailure *Counterexample   // likewise for a new session after an expiry; see tryNewSession
	replacedParent    *Counterexample   // a run that breaks a right answer; see tryReplacedParent
	excusedBlock      *Counterexample   // a run in which a right answer blocks a client; see isExcusedBlock
	ensembleFailures  []*Counterexample // runs on three servers that break a right answer; see tryEnsemble

	coverage
	observations
}

// Noted returns the run that the first of r.Notes describes, or nil if no note has a run.
func (r *Result) Noted() *Counterexample {
	inOrderOfNotes := slices.Concat([]*Counterexample{r.restartFailure, r.newSessionFailure, r.excusedBlock}, r.ensembleFailures,
		[]*Counterexample{r.replacedParent, r.Rescue})
	return cmp.Or(inOrderOfNotes...)
}

// Found returns the most severe finding, or nil if there is none.
func (r *Result) Found() *Counterexample { return cmp.Or(r.Mistake, r.Fencing) }

// Holds reports whether the check was conclusive and found no bug. The lock may still need fencing.
func (r *Result) Holds() bool { return r.Mistake == nil && r.Complete && len(r.Doubts) == 0 }

// Unsupported reports whether the search stopped at a feature that Lockstep does not simulate, and no bug was found.
func (r *Result) Unsupported() bool { return r.Mistake == nil && r.unsupported }

// Unchecked reports whether a feature that Lockstep does not simulate has stopped both the search and the random runs, before
// either found anything.
func (r *Result) Unchecked() bool {
	hasNoSearch := r.unsupported || r.randomOnly
	hasNoRuns := r.runsUnsupported || r.unsupported && r.Runs == 0
	return r.Found() == nil && hasNoSearch && hasNoRuns
}

// ReachedLimit returns the name of the flag whose limit has stopped the search: "time", "states" or "memory". Otherwise it returns "".
func (r *Result) ReachedLimit() string { return r.limit }

// PiledUp reports whether a client that keeps adding to the server has stopped the search.
func (r *Result) PiledUp() bool { return r.piledUp }

// Growth returns the doubt that names what keeps growing, if that has stopped the search, and otherwise "".
func (r *Result) Growth() string { return r.growth }

// Status returns the verdict.
func (r *Result) Status() Status {
	checkedFully := r.Holds() || r.randomOnly // where no search applies, random runs are all that can be done
	switch {
	case r.Mistake != nil:
		return Fail
	case r.Fencing != nil && checkedFully:
		return FencingNeeded
	case r.Holds():
		return Pass
	}
	return Inconclusive
}

func (r *Result) findingSlot(kind ViolationKind) **Counterexample {
	if kind == NeedsFencing {
		return &r.Fencing
	}
	return &r.Mistake
}

func (r *Result) addDoubt(reason string) {
	if !slices.ContainsFunc(r.Doubts, func(e error) bool { return e.Error() == reason }) {
		r.Doubts = append(r.Doubts, errors.New(reason))
	}
}

// merge adds to r the result for another combination of modes; see [Mixes].
func (r *Result) merge(other *Result) {
	r.States += other.States
	r.Steps += other.Steps
	r.Depth = max(r.Depth, other.Depth)
	r.Bytes = max(r.Bytes, other.Bytes)
	r.Complete = r.Complete && other.Complete
	r.Mistake = other.Mistake
	r.Fencing = cmp.Or(r.Fencing, other.Fencing)
	r.Rescue = cmp.Or(r.Rescue, other.Rescue)
	r.Unreached = intersect(r.Unreached, other.Unreached)
	r.unreachedSoFar = intersect(r.unreachedSoFar, other.unreachedSoFar)
	r.Unfired = intersect(r.Unfired, other.Unfired)
	r.observations.merge(other.observations)
	for _, reason := range other.Doubts {
		r.addDoubt(reason.Error())
	}
}

func intersect[T comparable](a, b []T) []T {
	return slices.DeleteFunc(a, func(x T) bool { return !slices.Contains(b, x) })
}
