package tracelaws

import (
	"errors"
	"fmt"
	"testing"

	"lockstep/trace"
)

// A Law is a statement that is true of every trace.
type Law string

const (
	TimeNeverDecreases    Law = "time never decreases"
	MessageArrivesOnce    Law = "a message arrives at most once, after it was sent"
	SessionEndIsFinal     Law = "an ended session neither resumes nor writes"
	ExpiryNeedsNewSession Law = "a client that knows of its expiry continues only in a new session"
	DeletionIsFinal       Law = "a deleted znode is not listed or deleted again"
	EphemeralHasOwner     Law = "an ephemeral znode has a live owner"
	NoticeMatchesWatch    Law = "a notification matches a watch"
	NotifiedZnodeIsGone   Law = "a znode is gone once its deletion is notified"
	ReleaseMatchesGrant   Law = "a release names what was acquired"
)

// A Violation is an event that breaks a law.
type Violation struct {
	Law   Law
	Event int
	At    trace.Time
	Err   error // describes the contradiction
}

func (v Violation) Error() string {
	return fmt.Sprintf("event %d at %v breaks the law %q: %v", v.Event, v.At, v.Law, v.Err)
}

// A rule checks one law. It receives every event in order, and returns an error for one that breaks the law.
type rule interface{ check(*step) error }

// Check returns the first violation of each law, because later ones usually follow from it. The trace must have kept its
// events, and must not be written meanwhile.
func Check(t *trace.Trace) (violations []Violation) {
	rules := []struct {
		law Law
		rule
	}{
		{TimeNeverDecreases, &timeRule{}},
		{MessageArrivesOnce, &deliveryRule{inFlight: map[int]message{}}},
		{SessionEndIsFinal, newSessionRule()},
		{ExpiryNeedsNewSession, reopeningRule{}},
		{DeletionIsFinal, newDeletionRule()},
		{EphemeralHasOwner, newOwnerRule()},
		{NoticeMatchesWatch, newNoticeRule()},
		{NotifiedZnodeIsGone, newNotifiedRule()},
		{ReleaseMatchesGrant, newReleaseRule()},
	}
	broken := map[Law]bool{}
	for s := range steps(t) {
		for _, r := range rules {
			if broken[r.law] {
				continue
			}
			if err := r.check(s); err != nil {
				broken[r.law] = true
				violations = append(violations, Violation{r.law, s.N, s.At, err})
			}
		}
	}
	return violations
}

// Err returns the violations of a trace as one error, or nil if it has none.
func Err(t *trace.Trace) error {
	var errs []error
	for _, v := range Check(t) {
		errs = append(errs, v)
	}
	return errors.Join(errs...)
}

// Assert fails the test if the trace breaks a law.
func Assert(t testing.TB, tr *trace.Trace) {
	t.Helper()
	if err := Err(tr); err != nil {
		t.Error(err)
	}
}
