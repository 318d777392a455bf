package client

import (
	"slices"
	"time"

	"lockstep/trace"
)

// A timerID identifies a kind of timer across states: a deadline by its duration, and a wait by its position.
type timerID struct {
	deadline time.Duration
	wait     trace.SourcePos
}

// Limits tells the time limits of a recipe from its other timers. A limit only ever makes a call give up: it is the
// job's timeout, or a deadline or a wait's timeout after which no client has acquired the lock. Any other timer is part
// of how the recipe works, as a pause between two attempts is.
type Limits struct {
	precedesSuccess map[timerID]bool // the timers after which some acquire has succeeded
}

// FindLimits classifies the timers by the transitions of the automata, which must have been explored completely.
func FindLimits(automata []*Automaton) Limits {
	l := Limits{precedesSuccess: map[timerID]bool{}}
	for _, a := range slices.Compact(slices.Clone(automata)) {
		canAcquire := a.statesThatCanAcquire()
		for _, s := range a.States {
			for t := range s.next.All {
				if t.has(Acquired) || t.continuesAcquire() && canAcquire[t.To.ID] {
					for _, id := range t.noticed {
						l.precedesSuccess[id] = true
					}
				}
			}
		}
	}
	return l
}

// IsLimit reports whether a timer that is pending in state s is a limit.
func (l Limits) IsLimit(s *State, t Timer) bool {
	switch {
	case t.OfJob:
		return true
	case t.Deadline:
		return !l.precedesSuccess[timerID{deadline: t.After}]
	}
	return !t.OfTask && s.Listening && l.IsLimitOfWait(s)
}

// IsLimitOfWait reports whether the timeout of the wait or the SQL statement in which the main task is blocked is a limit.
func (l Limits) IsLimitOfWait(s *State) bool { return !l.precedesSuccess[timerID{wait: s.At}] }

// statesThatCanAcquire reports, for each state, whether some inputs make its current acquire succeed.
func (a *Automaton) statesThatCanAcquire() []bool {
	canAcquire := make([]bool, len(a.States))
	predecessors := make([][]uint32, len(a.States))
	var queue []uint32
	for _, s := range a.States {
		for t := range s.next.All {
			if t.has(Acquired) {
				queue = append(queue, s.ID)
			} else if t.continuesAcquire() {
				predecessors[t.To.ID] = append(predecessors[t.To.ID], s.ID)
			}
		}
	}
	for ; len(queue) > 0; queue = queue[1:] {
		if id := queue[0]; !canAcquire[id] {
			canAcquire[id] = true
			queue = append(queue, predecessors[id]...)
		}
	}
	return canAcquire
}

func (t *Transition) has(kind EventKind) bool {
	return slices.ContainsFunc(t.Events, func(e Event) bool { return e.Kind == kind })
}

// continuesAcquire reports whether the client is in the same acquire before and after the transition.
func (t *Transition) continuesAcquire() bool {
	return t.To.Proc.Phase == trace.Acquiring && !t.has(AcquireAbandoned) && !t.has(AcquireStarted)
}
