package client

import (
	"errors"
	"slices"
	"time"

	"lockstep/internal/recipe"
	"lockstep/internal/record/recipelog"
	"lockstep/lock"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/zk"
)

// Hold is one successful acquire that has not been released.
type Hold struct {
	trace.Hold
	Resources []string // named resources that the hold covers; see recipe.Lock.Resources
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
	CallTimedOut                      // a call of the recipe other than "give_up" fails after it has used time
)

// TimeUse says how much of its time a call of the recipe has used.
type TimeUse uint8

const (
	NoTimeUsed     TimeUse = iota
	Paused                 // a pause has ended, other than one before the call's first request
	ReachedTimeout         // a wait has timed out, or a deadline or the job's timeout has passed
)

// Event is a change in a client's state that is relevant to the checked properties.
type Event struct {
	Kind      EventKind
	Holds     []Hold // the client's holds after the event
	Requested trace.Hold
	Failure   recipe.Return
	Time      TimeUse // set only for CallTimedOut
}

// Tracker wraps the process of a client and reports its progress as events. Both the exhaustive search and the
// simulated runs use it.
type Tracker struct {
	scenarios.Process
	Report func(Event)

	Holds    []Hold
	Function string  // recipe entry point that is running, or ""
	Time     TimeUse // of the entry point that is running
	// Failure is the result of the latest recipe call. Calls of "give_up" and successful calls of "share" leave it
	// unchanged. If the job fails while Failure.Err is nil, Failure holds the job's error instead.
	Failure recipe.Return

	phase       trace.ProcPhase
	lock        *recipe.Lock // lock whose entry point was called most recently
	hasJobTimer bool         // the job has started a timer since the latest recipe call began
}

var _ recipe.Probe = (*Tracker)(nil)

// Busy reports whether the client is in a call that must eventually return.
func (t *Tracker) Busy() bool {
	inRecipeCall := t.Function != "" && t.phase != trace.Running
	return inRecipeCall || t.phase == trace.Acquiring
}

func (t *Tracker) report(kind EventKind) { t.Report(Event{Kind: kind, Holds: t.Holds}) }

// Enter implements recipe.Probe.
func (t *Tracker) Enter(l *recipe.Lock, function string) {
	t.lock = l
	t.Function = function
	t.hasJobTimer = false
	if p, ok := t.Process.(recipe.Probe); ok {
		p.Enter(l, function)
	}
}

// Leave implements recipe.Probe.
func (t *Tracker) Leave(l *recipe.Lock, r recipe.Return) {
	t.Function = ""
	isSuccessfulShare := r.Function == "share" && r.Err == nil
	if r.Function != "give_up" && !isSuccessfulShare {
		t.Failure = r
	}
	if r.TimedOut && r.Function != "give_up" {
		if !r.Explicit { // the job's timeout, or that of a statement
			t.Time = ReachedTimeout
		}
		t.Report(Event{Kind: CallTimedOut, Holds: t.Holds, Failure: r, Time: t.Time})
	}
	t.Time = NoTimeUsed
	if r.Function == "acquire" && r.Err != nil {
		t.Report(Event{Kind: AcquireAbandoned, Holds: t.Holds, Failure: r})
	}
	if p, ok := t.Process.(recipe.Probe); ok {
		p.Leave(l, r)
	}
}

// TaskFailed implements recipe.Probe. It reports a Failed event unless the task ended with the client's ZooKeeper session
// or connection, as every task does when the job ends.
func (t *Tracker) TaskFailed(r recipe.Return) {
	ended := []error{recipe.ErrSessionLost, zk.ErrSessionClosing, zk.ErrSessionExpired, zk.ErrConnectionLoss}
	if !slices.ContainsFunc(ended, func(err error) bool { return errors.Is(r.Err, err) }) {
		t.Report(Event{Kind: Failed, Holds: t.Holds, Failure: r})
	}
}

// After implements lock.Env.
func (t *Tracker) After(d time.Duration) zk.Source {
	t.hasJobTimer = true
	return t.Process.After(d)
}

// Passed implements lock.Env. It also sees the end of a widened loop, which TimePassed does not.
func (t *Tracker) Passed(since lock.Mark, d time.Duration) bool {
	passed := t.Process.Passed(since, d)
	if passed && t.Function != "" {
		t.Time = ReachedTimeout
	}
	return passed
}

// TimePassed is called by the lock when the running entry point has used time.
func (t *Tracker) TimePassed(kind recipelog.Kind) {
	if kind == recipelog.PauseEnd {
		t.Time = max(t.Time, Paused)
	} else {
		t.Time = ReachedTimeout
	}
	if e, ok := t.Process.(env); ok && kind == recipelog.WaitTimeout {
		e.noticed = append(e.noticed, timerID{wait: e.current.pos})
	}
}

// Waiting implements recipe.Probe.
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
			t.Failure = recipe.Return{Err: errors.New(reason), TimedOut: t.hasJobTimer}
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
