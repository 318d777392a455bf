package check

import (
	"cmp"
	"time"

	"lockstep/internal/check/store"
	"lockstep/trace"
)

// observations records what the search and the random runs have seen besides violations. It decides which probes
// follow, and which assumptions the verdict lists.
type observations struct {
	tolerance
	randomOnly        bool             // the search does not cover the plan; see unsearchableReason
	limit             string           // the one of the caller's limits that the search reached; see [Result.ReachedLimit]
	unsupported       bool             // the search stopped at a feature that Lockstep does not simulate
	runsUnsupported   bool             // so did the random runs
	unbounded         bool             // the search stopped at a value that keeps growing
	piledUp           bool             // that value is a pile
	growth            string           // the doubt that names that value
	excusedError      bool             // an error went unreported because a holder's lease had expired
	sawTimeout        bool             // a call of the recipe gave up
	ignoredDelays     bool             // the search used recipe.Abstraction.IgnoreDelays
	everAcquired      bool             // a client acquired the lock
	sawLeases         bool             // the server had a record with a TTL or a stored timestamp
	sampledOrders     bool             // a listing had too many children to try every order
	holdLimited       bool             // a run with a longer hold was rejected
	peakPermits       [MaxClients]int  // most permits in any one hold of each client; a hold on resources counts as all
	totalPermits      int              // sum of peakPermits; set only by a complete search
	ranked            store.CounterSet // counters that the search compared by rank
	firedInRandomRuns [numAllFaults]bool
}

// merge adds the observations of another search or run.
func (o *observations) merge(other observations) {
	o.tolerance.add(other.tolerance)
	o.randomOnly = o.randomOnly || other.randomOnly
	o.limit = cmp.Or(o.limit, other.limit)
	o.unsupported = o.unsupported || other.unsupported
	o.runsUnsupported = o.runsUnsupported || other.runsUnsupported
	o.unbounded = o.unbounded || other.unbounded
	o.piledUp = o.piledUp || other.piledUp
	o.growth = cmp.Or(o.growth, other.growth)
	o.excusedError = o.excusedError || other.excusedError
	o.sawTimeout = o.sawTimeout || other.sawTimeout
	o.ignoredDelays = o.ignoredDelays || other.ignoredDelays
	o.everAcquired = o.everAcquired || other.everAcquired
	o.sawLeases = o.sawLeases || other.sawLeases
	o.sampledOrders = o.sampledOrders || other.sampledOrders
	o.holdLimited = o.holdLimited || other.holdLimited
	o.totalPermits = max(o.totalPermits, other.totalPermits)
	for i, permits := range other.peakPermits {
		o.peakPermits[i] = max(o.peakPermits[i], permits)
	}
	for kind, ranked := range other.ranked {
		o.ranked[kind] = o.ranked[kind] || ranked
	}
	for f, fired := range other.firedInRandomRuns {
		o.firedInRandomRuns[f] = o.firedInRandomRuns[f] || fired
	}
}

// mayHaveLeases reports whether the lock uses leases, or no search could tell.
func (o *observations) mayHaveLeases() bool { return o.sawLeases || o.randomOnly }

// modelObservations records what the moves of one model have encountered. No field changes which moves are enabled or
// where they lead.
type modelObservations struct {
	observations // the part that outlives the search, and is merged into its result

	// These explain why a search is inconclusive, or what it did not exercise.
	unmodelledReasons  []string
	unsupportedFeature string                    // description of the feature that ended the search, or ""
	outOfBounds        [numViolationKinds]string // by kind of violation, how the first rejected replay exceeded the bounds
	orderAddsStates    bool                      // another order of some children has led to a new state
	faultsFired        [NumFaults]bool           // for each kind of fault, whether a move has injected it

	longestLease time.Duration // of any record that can expire; see searcher.recoveryTime

	// These tell whether an abstraction may have affected the result; see attempt.run and model.clockFrozen.
	sleptWithLease    bool             // a client with a lease slept while holding the lock or before a non-crash fault
	sawWidenedLoop    bool             // a widened loop's deadline was pending; see recipe.Abstraction.WidenLoops
	temporaryZnodes   nameSet          // see model.noteTemporaryZnodes
	sawTimestamps     bool             // the server had a stored timestamp
	clockRead         *trace.SourcePos // position of the first reading of a clock, or nil
	keepsClockReading bool             // a client's variables depend on a clock reading; see noteWallClock
	storesTimeInZnode bool             // see noteStoredTimestamp
}
