package check

import (
	"context"

	"lockstep/scenarios"
)

// The search has no clock and explores only the plans that it is given. A probe is a small additional run that answers
// a question that the search cannot. Verdicts depend on the probes, and this file lists all of them.
//
// Before the search, one client runs alone (modes.go, nesting.go):
//
//	checkDefaultMode        Does the recipe work without a mode?
//	supportsDowngrade       Should the clients also try a downgrade?
//	readerModes             Which holders must not write to the account?
//
// During the search, a soloRun continues from one state with real durations:
//
//	isProtected             Can this lease expire without a fault? (timing.go)
//	peakAge                 How old does a lease or timestamp get during a hold? (timing.go)
//	canRecurOnTime          Can this deadline keep passing on a fast network? (timing.go)
//	canFinishAlone          Does this client wait for another one? (lease_aging.go)
//	expiresDuringRelease    Does the lease outlast the release? (lease_aging.go)
//	noteSleepInTransaction  Does a sleep in a transaction use up a lease? (lease_aging.go)
//	noteStaleReadings       Does a lease start from a clock reading taken before a wait? (stale_clock.go)
//	routinePauses           Does this client pause even if the lock is free? (used_time.go)
//	acquireAlone            Does a timer alone give this waiter the lock? (rescue.go, missed_wakeup.go)
//	isRenewed               Does this lease outlast a lock-out? (lease_stall.go)
//	pileUp                  Do these clients keep adding to the server? (pile_search.go)
//	pileUpTasks             Does this client keep starting background tasks? (pile_tasks.go)
//
// Two more repeat a transition or the search itself:
//
//	noteWallClock           Does the client keep a clock reading? (wallclock.go)
//	reliesOnClose           Does the lock work if clients stay connected? (idle_clients.go)
//
// Before the trials of an exercise, findLonePile asks whether a client alone keeps adding to the server (exercise_pile.go).
//
// After the trials of an exercise, the grader adds:
//
//	runScripts              Is the lock free right after a release? (exercise_runs.go)
//	searchPair              Does the lock survive the exercise's faults together? (exercise_combined.go)
//	runLongQueue            Does it work with many waiters? (exercise_long_queue.go)
//	tryEnsemble             Does it survive an election, and a server that lags? (exercise_ensemble.go)
//	tryReplacedParent       Does its token survive a new parent? (replaced_parent.go)
//	wasteNotes              Does a right answer cost more than the solution? (exercise_runs.go)
//
// The default check has the same probes: see [RunExtraCase] (survey_extra.go) and [Case.TryCourse] (survey_course.go).

// probes lists, in order, the probes that follow a search that found no bug. Each returns an outcome only if it finds
// a bug.
var probes = []func(*prober, context.Context) (*LockVerdict, error){
	(*prober).release,      // Does a release free the lock sooner than a crash? (release.go)
	(*prober).untriedModes, // Is there a mode, or an order of modes, that no clients use? (modes.go, workload.go)
	(*prober).randomRuns,   // Does the simulator agree with the search? (random.go)
	(*prober).slowHandover, // Does a waiter get a released lock promptly? (tolerance.go)
	(*prober).tryUses,      // Does the lock survive the other ways to use it? (uses.go)
}

// prober holds the arguments of [Run] and the outcome of its search, to which the probes add their observations.
type prober struct {
	out     *LockVerdict
	sizes   [][]*scenarios.Plan
	options Options
}

// runProbes returns the outcome of the first probe that finds a bug, or else out.
func runProbes(ctx context.Context, out *LockVerdict, sizes [][]*scenarios.Plan, o Options) (*LockVerdict, error) {
	pr := &prober{out, sizes, o}
	for _, probe := range probes {
		if failed, err := probe(pr, ctx); failed != nil || err != nil {
			return failed, err
		}
	}
	return out, nil
}

func (pr *prober) largestPlans() []*scenarios.Plan { return pr.sizes[len(pr.sizes)-1] }

// mayVaryPlans reports whether the check may go beyond the plans that it was given. An exercise specifies its own
// trials.
func (pr *prober) mayVaryPlans() bool {
	return !pr.options.skipVariants && !pr.out.Plan.Exercise.HasProperties()
}

// contendedPlans returns the smallest plans whose clients can exhaust the lock, or else the largest, and how many clients
// that takes.
func (pr *prober) contendedPlans() (mixes []*scenarios.Plan, clients int) {
	clients = max(2, ContendingClients(pr.out.Plan))
	for _, mixes = range pr.sizes {
		if len(mixes[0].Processes) >= clients {
			break
		}
	}
	return mixes, clients
}

func (pr *prober) release(ctx context.Context) (*LockVerdict, error) {
	if !pr.mayVaryPlans() || !pr.out.mayHaveLeases() {
		return nil, nil
	}
	failed := checkRelease(ctx, pr.largestPlans())
	if failed != nil {
		failed.States = pr.out.States
		failed.Depth = pr.out.Depth
	}
	return failed, nil
}

func (pr *prober) untriedModes(context.Context) (*LockVerdict, error) {
	pr.out.noteUntriedModes(pr.largestPlans())
	pr.out.noteUntriedOrders(pr.largestPlans())
	pr.out.noteIdleReaders(pr.largestPlans())
	return nil, nil
}

func (pr *prober) randomRuns(ctx context.Context) (*LockVerdict, error) {
	if err := pr.out.crossCheck(ctx, pr.largestPlans(), &pr.options); err != nil || pr.out.Mistake != nil {
		return pr.out, err
	}
	return nil, nil
}

func (pr *prober) slowHandover(ctx context.Context) (*LockVerdict, error) {
	mixes, clients := pr.contendedPlans()
	if pr.mayVaryPlans() && pr.out.mayHaveLeases() && len(mixes[0].Processes) >= clients {
		pr.out.measureHandover(ctx, mixes[0], clients)
	}
	return nil, nil
}
