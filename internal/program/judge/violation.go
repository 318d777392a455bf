package judge

import (
	"fmt"
	"regexp"
	"time"

	"lockstep/trace"
)

// A Violation is a property that a run does not have, with what the run shows about the cause.
type Violation struct {
	Property Property
	Symptom  Symptom
	Triggers Triggers // the faults of the run
	Reasons  []Reason
	Output   []string // lines that the program printed, such as an exception
	Timed    bool     // it rests on how long the run was willing to wait

	order    order
	errorKey string // of the error that is the violation, or that led to it
}

// A Property is something that a lock must guarantee. Its value appears in the JSON report.
type Property string

// The properties.
const (
	Exclusion    Property = "exclusion"
	Ownership    Property = "ownership" // no client deletes the holder's znode
	Progress     Property = "progress"
	Cleanup      Property = "leftover"
	NoExit       Property = "exit"
	NoErrors     Property = "error"
	Availability Property = "availability" // acquire succeeds if the lock is free
)

// bySeverity lists the properties, starting with the one whose violation is worst.
var bySeverity = []Property{Exclusion, Ownership, Progress, Cleanup, NoExit, NoErrors, Availability}

// A Symptom is the pattern that a violation shows. Its value appears in the JSON report.
type Symptom string

// The symptoms.
const (
	TwoHolders     Symptom = "two-holders" // for no reason that Lockstep recognizes
	Misordered     Symptom = "sorted-by-name"
	NoRecheck      Symptom = "no-recheck"
	ExpiredWaiter  Symptom = "expired-waiter"
	RemovedWaiter  Symptom = "deleted-waiter"
	KeepsHolding   Symptom = "keeps-holding"
	HoldsWhileCut  Symptom = "holds-in-partition"
	OwnDeletion    Symptom = "own-delete"
	DroppedSession Symptom = "dropped-session"
	StaleState     Symptom = "stale-state"
	IgnoredLoss    Symptom = "ignored-failure"
	Theft          Symptom = "foreign-delete"
	Stuck          Symptom = "stuck" // for no reason that Lockstep recognizes
	Orphan         Symptom = "orphan"
	SelfWait       Symptom = "self-wait"
	Persistent     Symptom = "persistent"
	MissedWatch    Symptom = "missed-deletion"
	LostWakeup     Symptom = "lost-wakeup"
	WatcherFailed  Symptom = "watcher-exception"
	Refusal        Symptom = "gives-up"
	DeletedParent  Symptom = "deleted-parent"
	VanishedChild  Symptom = "vanished-child"
	CreateRace     Symptom = "create-race"
	Failure        Symptom = "error"
	Exit           Symptom = "exit"
)

// Specific reports whether a symptom has one cause, whichever fault reveals it. Otherwise the fault is part of the cause.
func (s Symptom) Specific() bool {
	switch s {
	case TwoHolders, Stuck, Orphan, Refusal, Exit:
		return false
	}
	return true
}

// An order says what two holders' znodes suggest about a lock that sorts by name. Random names sort differently from
// their sequence numbers half of the time, so one run cannot show that this is the cause, but it can show that it is not.
type order int

const (
	orderUnknown    order = iota
	ordersDiffer          // sorting by name would explain the violation
	orderIrrelevant       // the lock admits two holders even without faults and with names in the right order
)

// Triggers is a set of the kinds of fault that a lock handles in separate code.
type Triggers uint16

// The triggers.
const (
	AfterCrash Triggers = 1 << iota
	AfterExpiry
	AfterLostCreate // the reply is lost, so the client does not know its znode
	AfterLossInAcquire
	AfterLossInRelease // or during the hold
	AfterTimeout
	AfterLongHold
	AfterHighSequence
	AfterBurst
	AfterSweep
	AfterOutage
	AfterPartition
	AfterRemoval
	AtJointStart
)

// withImplied returns t and the simpler faults that are part of those in t. A bug that one of them reveals shows under t too.
func (t Triggers) withImplied() Triggers {
	if t&AfterOutage != 0 {
		t |= AfterLostCreate | AfterLossInAcquire | AfterLossInRelease
	}
	if t&AfterPartition != 0 {
		t |= AfterExpiry | AfterLossInRelease
	}
	return t
}

// triggerOf classifies a fault that is about to affect c.
func triggerOf(c *Client, e Event) Triggers {
	switch {
	case e.Kind == Crash:
		return AfterCrash
	case e.Kind == Outage:
		return AfterOutage
	case e.Kind == Partition, e.Kind == Expiry && c.IsCut:
		return AfterPartition
	case e.Kind == Expiry:
		return AfterExpiry
	case c.isOffline: // the request at which an outage begins is part of it
		return 0
	case e.Kind == Lapse: // the client has brought it about by not reconnecting
		return 0
	case c.Phase != trace.Acquiring: // outside acquire, the next request that must succeed is that of release
		return AfterLossInRelease
	case e.Kind == LostReply && e.Msg.Op == trace.Create:
		return AfterLostCreate
	}
	return AfterLossInAcquire
}

// A Reason is one fact in the explanation of a violation. Its cause determines which of the other fields are set.
type Reason struct {
	Cause      Cause
	Who, Other int             // clients
	Phase      trace.ProcPhase // of the call concerned
	Path       string
	Text       string // from the program
	Time       time.Duration
}

// A Cause is a type of reason. Its value is the key of its message, which shows what it states.
type Cause string

// The causes.
const (
	// Two clients hold the lock.
	BothHold         Cause = "both"
	FalseHolder      Cause = "false-holder"
	StillHolds       Cause = "still-holds"
	HoldsInPartition Cause = "holds-in-partition"
	Removed          Cause = "removed"
	WaitedLong       Cause = "waited-long"
	ExpiredInAcquire Cause = "expired"
	Unanswered       Cause = "unanswered"
	Unchecked        Cause = "unchecked"
	Unnotified       Cause = "unnotified"
	NoRequest        Cause = "no-request"
	NoRequests       Cause = "no-requests"
	CreateFailed     Cause = "create-failed"
	NoZnode          Cause = "no-znode"
	ClosedSession    Cause = "closed"
	DeletedOwn       Cause = "deleted-own"
	ClosedInHold     Cause = "closed-in-hold"
	LapsedInHold     Cause = "lapsed-in-hold"
	AssumedHolder    Cause = "assumed-holder"

	// A client deletes another one's znode.
	DeletedHolders Cause = "deleted"
	DeletedForeign Cause = "deleted-foreign"
	DeletedAgain   Cause = "deleted-again"
	ReleasedLate   Cause = "released-late"
	DeletePosition Cause = "delete-position"

	// A call fails or gives up, or a process exits.
	CallFailed    Cause = "error"
	HadRecovered  Cause = "recovered"
	MayBeTimeout  Cause = "may-be-timeout"
	ParentDeleted Cause = "parent-deleted"
	ChildVanished Cause = "child-vanished"
	CreatedFirst  Cause = "created-first"
	Refused       Cause = "refused"
	Woken         Cause = "woken"
	GaveUpInStall Cause = "gave-up-in-stall"
	GaveUpAgain   Cause = "gave-up-again"
	Watched       Cause = "watched"
	ProcessExited Cause = "exited"

	// A run cannot finish.
	LeftBehind         Cause = "left"
	CreatedInOpen      Cause = "created-in-open"
	CreatePosition     Cause = "create-position"
	EmptyRelease       Cause = "empty-release"
	KeptSession        Cause = "kept-session"
	Stayed             Cause = "stayed"
	Blocked            Cause = "blocked"
	OwnZnode           Cause = "own"
	Alone              Cause = "alone"
	Missed             Cause = "missed"
	LostWatch          Cause = "lost-watch"
	DisconnectedInWait Cause = "disconnected-in-wait"
	Ignored            Cause = "ignored"
	Livelock           Cause = "livelock"
	NoProgress         Cause = "waited"
	PrintedException   Cause = "exception"

	// An earlier failure may have led to any violation.
	CarriedOn   Cause = "carried-on"
	Retried     Cause = "retried"
	LostInARow  Cause = "lost-in-a-row"
	AssumedExit Cause = "assumed-exit"

	// So may an event that the lock does not expect.
	ContainerDeleted Cause = "container-deleted"
	OneSession       Cause = "one-session"
	SessionsSurvived Cause = "sessions-survived"
)

// withPosition returns a reason, followed by the position of its request in the program, unless that is "".
func withPosition(r Reason, kind Cause, position string) []Reason {
	if position == "" {
		return []Reason{r}
	}
	return []Reason{r, {Cause: kind, Text: position}}
}

var variablePart = regexp.MustCompile(`[\w-]*\d[\w-]*`)

// errorKeyLen limits the part of an error that identifies it. A long error often ends with data, such as a list of znodes.
const errorKeyLen = 200

// errorKey returns the same string for failed calls whose errors differ only in znode names, addresses and the like.
func (r Reason) errorKey() string {
	start := r.Text[:min(len(r.Text), errorKeyLen)]
	return fmt.Sprint(r.Phase, variablePart.ReplaceAllString(start, ""))
}
