package judge

import (
	"cmp"
	"slices"
	"strings"
	"time"
)

// This file combines the verdicts on several records. No result depends on the order of the records.

// Knowledge is what records show about a lock that changes the verdict on other records.
type Knowledge struct {
	AcquireWakes, TryWakes bool // the call has succeeded after a notification
	Sleeps                 bool // an acquire without watches has succeeded after it had let a free lock wait
	IgnoresOrder           bool // two clients have held the lock without a fault, with their names in the right order
	HasDeadline            bool // an acquire has failed after a long wait that nothing but time can have ended
	Rechecks               bool // a waiter has listed the queue again after the znode that it watched was deleted
}

func (k *Knowledge) wakes(call Kind) *bool {
	if call == Acquire {
		return &k.AcquireWakes
	}
	return &k.TryWakes
}

// add adds the knowledge from another record to k.
func (k *Knowledge) add(o Knowledge) {
	k.AcquireWakes = k.AcquireWakes || o.AcquireWakes
	k.TryWakes = k.TryWakes || o.TryWakes
	k.Sleeps = k.Sleeps || o.Sleeps
	k.IgnoresOrder = k.IgnoresOrder || o.IgnoresOrder
	k.HasDeadline = k.HasDeadline || o.HasDeadline
	k.Rechecks = k.Rechecks || o.Rechecks
}

// Learn returns k with what the records add to it.
func Learn(k Knowledge, records ...*Record) Knowledge {
	for _, r := range records {
		k.add(Judge(r, Knowledge{}).Evidence)
	}
	return k
}

// MayBeExcused reports whether the violation of a record rests on something that the lock has not been seen to do, so that
// a later record can excuse it.
func MayBeExcused(r *Record) bool {
	return Judge(r, Knowledge{AcquireWakes: true, TryWakes: true, Sleeps: true, HasDeadline: true}).Violation == nil
}

// Notes holds the observations that are not violations.
type Notes struct {
	Acquired    bool          // some client has held the lock
	Unfair      bool          // a client has overtaken one that was already in the queue
	Polls       bool          // a waiter has repeated a request although nothing had changed
	Untold      bool          // a client that never learned of its expiry has claimed the lock beside its successor
	Wakeups     int           // most waiters that one release has notified
	LongestWait time.Duration // for a notification, or of an acquire that got none, without a fault
	OwnTimeout  string        // an error that was accepted as a timeout of the lock
	AssumedExit string        // the error of a release after which the client was assumed to exit
	Leaked      []string      // znodes of a series that grows with each round
}

// Add adds the notes on another record to n. Of two examples, it picks one by value, so that their order does not matter.
func (n *Notes) Add(o Notes) {
	n.Acquired = n.Acquired || o.Acquired
	n.Unfair = n.Unfair || o.Unfair
	n.Polls = n.Polls || o.Polls
	n.Untold = n.Untold || o.Untold
	n.Wakeups = max(n.Wakeups, o.Wakeups)
	n.LongestWait = max(n.LongestWait, o.LongestWait)
	n.OwnTimeout = max(n.OwnTimeout, o.OwnTimeout)
	n.AssumedExit = max(n.AssumedExit, o.AssumedExit)
	sortsFirst := o.Leaked != nil && slices.Compare(o.Leaked, n.Leaked) < 0
	if n.Leaked == nil || sortsFirst {
		n.Leaked = o.Leaked
	}
}

// A RecordedViolation is a violation with the simplest record that shows its cause.
type RecordedViolation struct {
	*Violation
	Record *Record
}

// Findings returns one finding for each cause that the records show. The worst comes first, and then the simplest.
func Findings(records []*Record, known Knowledge) (distinct []RecordedViolation) {
	for _, r := range slices.SortedFunc(slices.Values(records), simplestFirst) {
		v := Judge(r, known).Violation
		if v == nil {
			continue
		}
		explainsNew := func(f RecordedViolation) bool { return f.Explains(v) }
		explainedByNew := func(f RecordedViolation) bool { return v.Explains(f.Violation) }
		if !slices.ContainsFunc(distinct, explainsNew) {
			distinct = slices.DeleteFunc(distinct, explainedByNew)
			distinct = append(distinct, RecordedViolation{v, r})
		}
	}
	slices.SortStableFunc(distinct, worstFirst)
	return distinct
}

// simplestFirst orders records by their number of faults, and then by the length of their schedules. The text of the
// schedule breaks a tie, so that the order in which the runs ended does not matter.
func simplestFirst(a, b *Record) int {
	return cmp.Or(a.faults()-b.faults(), len(a.Schedule)-len(b.Schedule), strings.Compare(a.Schedule, b.Schedule))
}

func worstFirst(a, b RecordedViolation) int {
	return slices.Index(bySeverity, a.Property) - slices.Index(bySeverity, b.Property)
}

func (r *Record) faults() (n int) {
	for _, e := range r.Events {
		if e.Kind.countsAsFault() {
			n++
		}
	}
	return n
}

// Explains reports whether fixing v would probably remove other too.
func (v *Violation) Explains(other *Violation) bool {
	switch {
	case v.Symptom == Failure:
		return v.errorKey == other.errorKey
	case v.Symptom == StaleState && other.Symptom == Failure: // alone, the client's next release fails instead
		return slices.ContainsFunc(other.Reasons, func(r Reason) bool { return r.Cause == CarriedOn })
	case other.Symptom == RemovedWaiter && (v.Symptom == ExpiredWaiter || v.Symptom == NoRecheck):
		return true // their fixes also look for the client's own znode
	case v.Symptom == Misordered:
		return other.order == ordersDiffer
	case other.Symptom == Misordered:
		return v.order == orderIrrelevant
	case v.isVagueStall() && other.isVagueStall(): // one may have ended in a timeout, and the other not
	case v.Symptom != other.Symptom:
		return false
	case v.Symptom == Theft: // prefer a run that goes on to a second holder
		return v.Property == Exclusion || other.Property != Exclusion
	}
	if v.Symptom == Stuck && v.Triggers == AfterLossInAcquire && other.Triggers&AfterExpiry != 0 {
		return true // an expiry also ends the connection
	}
	needsNoOtherFault := v.Triggers&^other.Triggers.withImplied() == 0
	return v.Symptom.Specific() || needsNoOtherFault
}

// Hides reports whether other is not worth confirming. If a property fails without faults and for an unknown reason, its
// other symptoms say nothing new, unless a znode or an unanswered request is evidence of them.
func (v *Violation) Hides(other *Violation) bool {
	if v.Explains(other) {
		return true
	}
	failsOutright := v.Vague() && v.Triggers == 0
	hasOwnEvidence := other.Symptom == Theft || other.Symptom == Orphan || other.Symptom == IgnoredLoss
	return failsOutright && v.Property == other.Property && !hasOwnEvidence
}

// Vague reports whether the cause of v is unknown.
func (v *Violation) Vague() bool { return v.Symptom == TwoHolders || v.isVagueStall() }

func (v *Violation) isVagueStall() bool {
	hasNoCause := v.Symptom == Stuck || v.Symptom == Refusal
	return hasNoCause && v.isStall()
}

// isStall reports whether clients have waited for a free lock, until either the patience or their own time ran out. Which
// runs out first depends on the pace of the run.
func (v *Violation) isStall() bool {
	timedOut := v.Property == Availability && v.Timed
	return v.Property == Progress || timedOut
}

// RecursIn reports whether other, from a replay or a simpler schedule, is the same violation. Only a replay records the
// output that shows an exception.
func (v *Violation) RecursIn(other *Violation) bool {
	switch {
	case v.isVagueStall():
		return other.isStall()
	case v.Vague() || other.Symptom == WatcherFailed:
		return v.Property == other.Property
	case v.Symptom == Failure || v.Symptom == Theft:
		return v.Symptom == other.Symptom && other.Explains(v)
	}
	return v.Symptom == other.Symptom
}
