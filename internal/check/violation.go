package check

import (
	"slices"

	"lockstep/internal/recipe"
)

// ViolationKind identifies the property that a [Counterexample] violates.
type ViolationKind uint8

const (
	NoViolation       ViolationKind = iota
	TooManyHolders                  // mutual exclusion is violated: more clients hold the lock than it allows
	Stuck                           // a client blocks or loops forever
	UnexpectedError                 // a client fails with an error that no fault explains
	LostUpdate                      // an update to the account is lost
	TooManyRequests                 // an acquire makes more requests than allowed
	Overtaken                       // FIFO order is violated
	InvariantViolated               // an invariant of the scenario is false
	RuntimeError                    // the recipe has a runtime error
	NeedsFencing                    // a client that lost its session or lease overlaps with a new holder

	numViolationKinds
)

// bySeverity lists the kinds of violation, most severe first. A step that causes several reports only the first.
// NeedsFencing must be last, because it is not a bug and must not hide one.
var bySeverity = []ViolationKind{
	TooManyHolders, Stuck, UnexpectedError, LostUpdate, TooManyRequests, Overtaken, InvariantViolated, RuntimeError, NeedsFencing,
}

func (k ViolationKind) isMoreSevereThan(other ViolationKind) bool {
	return slices.Index(bySeverity, k) < slices.Index(bySeverity, other)
}

// violation describes a violated property.
type violation struct {
	kind      ViolationKind
	client    int
	failure   recipe.Return // the failed call, if kind is UnexpectedError
	invariant string        // text of the invariant, if kind is InvariantViolated
	znode     string        // the znode that the invariant of a goal concerns
	symptom   symptom
}
