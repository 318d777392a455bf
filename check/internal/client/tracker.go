package client

import (
	"errors"
	"slices"
	"time"

	"lockstep/lock"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/zk"
)

// Hold is one successful acquire that has not been released.
type Hold struct {
	trace.Hold
	Resources []string // named resources that the hold covers; see lock.Lock.Resources
}

// EventKind is a kind of [Event].
type EventKind uint8

const (
	AcquireStarted   EventKind = iota // an acquire starts
	AcquireBlocked                    // an acquire starts to wait or sleep
	AcquireAbandoned                  // an acquire ends without the lock
	Acquired                          // an acquire succeeds
	ReleaseStarted                    // a release starts
	Released                          // the client neither holds nor requests any lock
	Failed                            // an error other than a timeout ended the job or a background task
)

// Event is a change in a client's state that is relevant to the checked properties.
type Event struct {
	Kind      EventKind
	Holds     []Hold // the client's holds after the event
	Requested trace.Hold
	Failure   lock.Return
}

// Tracker wraps the process of a client and reports its progress as events. Both the exhaustive search and the
// simulated runs use it.
type Tracker struct {
	scenarios.Process
	Report func(Event)

	Holds    []Hold
	Function string // recipe entry point that is running, or ""
	// Failure is the result of the latest recipe call. Calls of "give_up" and successful calls of "share" leave it
	// unchanged. If the job fails while Failure.Err is nil, Failure holds the job's error instead.
	Failure lock.Return

	phase       trace.ProcPhase
	lock        *lock.Lock // lock whose entry point was called most recently
	hasJobTimer bool       // the job has started a timer since the latest recipe call began
}

var _ lock.Probe = (*Tracker)(nil)

// Busy reports whether the client is in a call that must eventually return.
func (t *Tracker) Busy() bool {
	inRecipeCall := t.Function != "" && t.phase != trace.Running
	return inRecipeCall || t.phase == trace.Acquiring
}

func (t *Tracker) report(kind EventKind) { t.Report(Event{Kind: kind, Holds: t.Holds}) }

// Enter implements lock.Probe.
func (t *Tracker) Enter(l *lock.Lock, function string) {
	t.lock = l
	t.Function = function
	t.hasJobTimer = false
	if p, ok := t.Process.(lock.Probe); ok {
		p.Enter(l, function)
	}
}

// Leave implements lock.Probe.
func (t *Tracker) Leave(l *lock.Lock, r lock.Return) {
	t.Function = ""
	isSuccessfulShare := r.Function == "share" && r.Err == nil
	if r.Function != "give_up" && !isSuccessfulShare {
		t.Failure = r
	}
	if r.Function == "acquire" && r.Err != nil {
		t.Report(Event{Kind: AcquireAbandoned, Holds: t.Holds, Failure: r})
	}
	if p, ok := t.Process.(lock.Probe); ok {
		p.Leave(l, r)
	}
}

// TaskFailed implements lock.Probe. It reports a Failed event unless the task ended with the client's ZooKeeper session
// or connection, as every task does when the job ends.
func (t *Tracker) TaskFailed(r lock.Return) {
	ended := []error{lock.ErrSessionLost, zk.ErrSessionClosing, zk.ErrSessionExpired, zk.ErrConnectionLoss}
	if !slices.ContainsFunc(ended, func(err error) bool { return errors.Is(r.Err, err) }) {
		t.Report(Event{Kind: Failed, Holds: t.Holds, Failure: r})
	}
}

// After implements lock.Env.
func (t *Tracker) After(d time.Duration) zk.Source {
	t.hasJobTimer = true
	return t.Process.After(d)
}

// Waiting implements lock.Probe.
func (t *Tracker) Waiting() {
	if t.Function == "acquire" {
		t.report(AcquireBlocked)
	}
}

// Phase implements scenarios.Process.
func (t *Tracker) Phase(phase trace.ProcPhase, part trace.Hold, reason string) {
	t.Process.Phase(phase, part, reason)
	t.phase = phase
	switch phase {
	case trace.Acquiring:
		t.Report(Event{Kind: AcquireStarted, Holds: t.Holds, Requested: part})
	case trace.Holding:
		if part.Lock != "" {
			t.Holds = append(slices.Clip(t.Holds), Hold{part, t.lock.Resources()})
			t.report(Acquired)
		}
	case trace.Releasing:
		t.removeHold(Hold{part, t.lock.Resources()})
		t.report(ReleaseStarted)
	case trace.Failed:
		if t.Failure.Err == nil {
			t.Failure = lock.Return{Err: errors.New(reason), TimedOut: t.hasJobTimer}
		}
		if !t.Failure.TimedOut {
			t.Report(Event{Kind: Failed, Failure: t.Failure})
		}
		fallthrough
	case trace.Idle, trace.Done:
		t.Holds = nil
		t.report(Released)
	}
}

// removeHold removes the released hold from t.Holds. It considers the holds that have the same lock and share, and
// removes the newest one that also has the same resources. If none has, it removes the newest of them.
func (t *Tracker) removeHold(released Hold) {
	for _, exact := range []bool{true, false} {
		for i, h := range slices.Backward(t.Holds) {
			resourcesMatch := !exact || slices.Equal(h.Resources, released.Resources)
			if h.Hold == released.Hold && resourcesMatch {
				t.Holds = slices.Concat(t.Holds[:i], t.Holds[i+1:])
				return
			}
		}
	}
}
