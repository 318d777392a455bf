package findings

import (
	"slices"

	"lockstep/internal/analysis/fact"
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
	Waiting []string // the clients that are still inside acquire
	Failed  []string // the clients that have stopped with an error, or have given up
}

// RunState sums up the run in t, on which r reports.
func (r *Report) RunState(t *trace.Trace, c Circumstances) RunState {
	clients := r.FinalStates(t)
	isFreeHolder := func(s FinalState) bool { return s.IsRightfulHolder() && !s.Requests }
	state := RunState{
		Holders: t.Names(clients.Where(isFreeHolder)),
		Waiting: t.Names(clients.In(trace.Acquiring)),
		Failed:  t.Names(clients.In(trace.Failed)),
	}
	isUsed := len(t.Summary().Acquired) > 0
	state.Kind = r.runStateKind(state, c, isUsed)
	isDisturbed := c.HasUserFaults || fact.HasFault(t)
	state.WasSafe = isUsed && !r.doubtsSafety(isDisturbed)
	switch state.Kind {
	case AcquiresFailed, Violated, Overlapped, LeftWaiting:
		state.IsFailure = true
	case Lockless, JobsFailed:
		state.IsFailure = len(state.Failed) > 0 && c.IsExercise && !c.HasUserFaults
	}
	return state
}

func (r *Report) runStateKind(state RunState, c Circumstances, isUsed bool) RunStateKind {
	switch violations := r.Violations(); {
	case !c.UsesLock && !r.Has(Invariant):
		return Lockless
	case c.AllAcquiresFailed:
		return AcquiresFailed
	case len(violations) > 0 && violations[0].Kind != Exclusion:
		return Violated
	case r.Has(Exclusion) && !c.acceptsOverlap():
		return Overlapped
	case len(state.Waiting) > 0 && len(state.Holders) > 0:
		return StillHeld
	case len(state.Waiting) > 0:
		return LeftWaiting
	case len(state.Failed) > 0:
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
