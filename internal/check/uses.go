package check

import "lockstep/scenarios"

// The main search has each client request the lock once, with sequence numbers that start at 0. Many bugs need the lock to be
// used in another way, but adding each way to that search would multiply its states. Each use therefore gets a small check of
// its own. This file lists them, uses_plans.go builds their clients, and uses_run.go runs them.

// Open specifies the bounds that the caller leaves to the checker. A check may go beyond its plans in these respects, to try
// the uses that fit the lock, such as two waiters for a semaphore.
type Open struct {
	Jobs    bool // the plans stand for any use of the recipe, and not for the jobs of a scenario
	Clients bool // a use may have more clients than the plans
	Crashes bool // if the budget has a crash, a violation may need two, or one for each permit of a semaphore
	Retries bool // an extra case may let a client try again after an error
}

// A use is a way to use a lock that the main search does not cover.
type use struct {
	name     string // part of its message keys, and its value in JSON
	when     func(*subject) bool
	plans    func(*subject) []*scenarios.Plan // none if the lock does not support the use
	rounds   int                              // of a client that comes back, if its job does not state them
	faults   useFaults
	severity severity
	states   int // if not 0, the limit of a use that is too large for the budget that the others share

	// sharing, if set, returns a goal under which some holders may keep the lock. The use then asks only whether a client waits
	// although it could join them.
	sharing func(*subject) goal

	// isBasic means that the use is tried even if the main search is inconclusive, because it has fewer clients and no faults,
	// and so can still decide the verdict.
	isBasic bool
}

// useFaults selects the faults of a use.
type useFaults uint8

const (
	withoutFaults useFaults = iota
	faultsOfCheck
	twoCrashes
	crashPerPermit
)

// A severity says what a violation in a use means for the verdict.
type severity uint8

const (
	fails   severity = iota // the lock is broken
	warns                   // the lock is probably broken, but its author may not intend the use
	assumes                 // nothing suggests that the use is intended, so the verdict excludes it
)

// uses lists the uses in the order in which they are tried. Several can apply to one lock, as to a reentrant semaphore.
var uses = []use{
	// A release may leave state behind, in the client or on the server.
	{name: secondRoundUse, when: always, plans: (*subject).secondRound, isBasic: true},

	// Code that compares or parses sequence numbers may work only while they have one digit.
	{name: laterSequenceUse, when: always, plans: (*subject).laterSequence, isBasic: true},

	// A permit that a crash leaks blocks no client until all permits are gone.
	{name: leakUse, when: (*subject).mayLeakPermits, plans: (*subject).oneWaiter, faults: crashPerPermit},

	// A single waiter may take any notification for its turn.
	{name: "two-waiters", when: (*subject).isSemaphore, plans: (*subject).twoWaiters, faults: faultsOfCheck},

	// The two clients of the second round cannot exceed a semaphore's permits.
	{name: "return", when: (*subject).isSemaphore, plans: (*subject).returnToFullLock, rounds: 2},

	// A client may remember the mode of its first acquire.
	{name: "mode-switch", when: (*subject).choosesJobs, plans: (*subject).modeSwitches, rounds: 2},

	// A writer that becomes a reader may let a waiting writer in.
	{name: "downgrade", when: (*subject).choosesJobs, plans: (*subject).downgrades, faults: faultsOfCheck},

	// A waiter may check the queue again after the first crash ahead of it, but not after the second.
	{name: "two-crashes", when: (*subject).mayCrashTwice, plans: (*subject).fourClients, faults: twoCrashes, states: quickStates},

	// An inner release may free the lock. That is no failure, because an idempotent acquire behaves in the same way.
	{name: "nested", when: (*subject).choosesJobs, plans: (*subject).intendedNesting, severity: warns},

	// A lock that recognizes its own record after a lost reply grants a nested acquire too, without meaning to.
	{name: "repeated-acquire", when: (*subject).choosesJobs, plans: (*subject).incidentalNesting, severity: assumes},

	// Readers that take turns violate no property.
	{name: sharingUse, when: (*subject).hasModes, plans: (*subject).twoReaders, sharing: bothReaders, severity: warns},

	// Nor does a waiter that misses a free permit, because the other holders release theirs in the end.
	{name: keptPermitsUse, when: (*subject).mayWastePermits, plans: (*subject).oneWaiter, sharing: (*subject).fillsPermits,
		faults: faultsOfCheck, severity: warns},
}

// Other parts of the verdict refer to these uses.
const (
	secondRoundUse   = "second-round"
	laterSequenceUse = "later-sequence"
	leakUse          = "crash-per-permit"
	sharingUse       = "sharing"
	keptPermitsUse   = "kept-permits"
)

func always(*subject) bool { return true }

func bothReaders(*subject) goal { return goal{together: 0b11} }

// fillsPermits returns the goal that no client of [subject.oneWaiter] waits while a permit is free.
func (s *subject) fillsPermits() goal {
	return goal{together: 1<<(s.capacity()+1) - 1, permits: uint8(s.capacity())}
}

// choosesJobs reports whether the check may give the clients jobs of its own design.
func (s *subject) choosesJobs() bool { return s.options.Open.Jobs }

func (s *subject) hasModes() bool { return len(s.largestPlans()) > 1 }

func (s *subject) isSemaphore() bool {
	return s.choosesJobs() && s.out.isAlwaysShared() && s.capacity() > 1
}

// mayLeakPermits reports whether the check is about crashes, but has too few of them to use up a semaphore's permits.
func (s *subject) mayLeakPermits() bool {
	crashes := s.options.Budget[Crash]
	if crashes == 0 || !s.isSemaphore() || s.capacity() > MaxFaults {
		return false
	}
	return crashes < s.capacity() || len(s.out.Plan.Processes) <= s.capacity()
}

// mayCrashTwice reports whether a ZooKeeper lock is checked with a crash, and the caller has left their number open.
func (s *subject) mayCrashTwice() bool {
	return s.choosesJobs() && serviceOf(s.out.Plan).Sessions && s.options.Open.Crashes && s.options.Budget[Crash] > 0
}

// mayWastePermits excludes a semaphore that is known to leak, which would get two warnings for one bug.
func (s *subject) mayWastePermits() bool {
	return s.isSemaphore() && s.out.trialOf(leakUse).finding == nil
}

// isAlwaysShared reports whether no client of the search has held the lock exclusively. The permits of a read/write lock
// only stand for "any number of readers", so it is no semaphore.
func (out *LockVerdict) isAlwaysShared() bool {
	for _, permits := range out.peakPermits {
		if permits >= out.Plan.Recipe.Permits {
			return false
		}
	}
	return out.peakPermits[0] > 0
}
