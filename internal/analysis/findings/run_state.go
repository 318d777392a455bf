package findings

import (
	"slices"

	"lockstep/internal/analysis/fact"
	"lockstep/internal/analysis/status"
	"lockstep/internal/analysis/view"
	"lockstep/trace"
)

// A RunStateKind is the state in which a run stopped. Unlike a [EndingKind], it says nothing about what would happen next.
type RunStateKind uint8

// The first kind that applies is the state.
const (
	Lockless        RunStateKind = iota // no job uses a lock, and no invariant became false
	AcquiresFailed                      // every acquire failed with an error
	Violated                            // the most serious violation is not an overlap
	Overlapped                          // there were too many holders, even if that is excused
	StillHeld                           // clients wait while a lock has a holder
	LeftWaiting                         // clients wait although none has
	JobsFailed                          // a job ended with an error
	Unused                              // no client acquired a lock
	HarmlessOverlap                     // see [Circumstances.acceptsOverlap]
	Completed
)

// Circumstances are what a [RunState] depends on, apart from the trace and its findings.
type Circumstances struct {
	UsesLock          bool
	IsExercise        bool // the lock is the user's answer to one
	HasUserFaults     bool // the user has injected a fault, or made another move that can do harm
	AllAcquiresFailed bool
	HasWaiters        bool
	KeptAllWrites     bool // the account accepted writes, and its balance is right
}

// acceptsOverlap reports whether too many holders are no failure. No answer to an exercise can prevent a client whose session
// or lease has expired from thinking that it is still the holder. The model checker still detects overlaps with other causes.
func (c Circumstances) acceptsOverlap() bool { return c.IsExercise && c.KeptAllWrites }

// A RunState sums up a run as far as it went.
type RunState struct {
	Kind      RunStateKind
	IsFailure bool // of the lock
	// WasSafe is set if the lock was used, and no finding makes it wrong or misleading to say that it was safe.
	WasSafe bool
	Holders []string // those that still hold a lock rightly, and request no other
	Failed  []string // the clients that have stopped with an error
}

// RunState sums up the run in t, on which r reports. The trace must keep its events.
func (r *Report) RunState(t *trace.Trace, c Circumstances) RunState {
	var o RunState
	end := t.Cursor()
	end.Seek(t.Len())
	for n, client := range status.All(end, view.At(end)) {
		switch name := t.Name(trace.Node(n)); {
		case client.Kind == status.Failed:
			o.Failed = append(o.Failed, name)
		case client.ThinksItHolds() && !client.IsStale() && !client.Requests:
			o.Holders = append(o.Holders, name)
		}
	}
	isUsed := len(t.Summary().Acquired) > 0
	o.Kind = r.runStateKind(o, c, isUsed)
	isDisturbed := c.HasUserFaults || fact.HasFault(t)
	o.WasSafe = isUsed && !r.doubtsSafety(isDisturbed)
	switch o.Kind {
	case AcquiresFailed, Violated, Overlapped, LeftWaiting:
		o.IsFailure = true
	case Lockless, JobsFailed:
		o.IsFailure = len(o.Failed) > 0 && c.IsExercise && !c.HasUserFaults
	}
	return o
}

func (r *Report) runStateKind(o RunState, c Circumstances, isUsed bool) RunStateKind {
	switch violations := r.Violations(); {
	case !c.UsesLock && !r.Has(Invariant):
		return Lockless
	case c.AllAcquiresFailed:
		return AcquiresFailed
	case len(violations) > 0 && violations[0].Kind != Exclusion:
		return Violated
	case r.Has(Exclusion) && !c.acceptsOverlap():
		return Overlapped
	case c.HasWaiters && len(o.Holders) > 0:
		return StillHeld
	case c.HasWaiters:
		return LeftWaiting
	case len(o.Failed) > 0:
		return JobsFailed
	case !isUsed:
		return Unused
	case r.Has(Exclusion):
		return HarmlessOverlap
	}
	return Completed
}

func (r *Report) doubtsSafety(hasFaults bool) bool {
	mayBeBug := func(f Finding) bool { return f.Status == Undecided || !hasFaults }
	return len(r.Violations()) > 0 || r.Has(Exclusion) || slices.ContainsFunc(r.All(Error), mayBeBug)
}
