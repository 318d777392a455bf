package check

import (
	"slices"

	"lockstep/trace"
)

// A client's state shows whether a timer of its call has passed, which is enough to choose the suspects of lockout.go.
// Before a client is blamed or excused, the path to the state decides the cases that the state does not show.

// hasUsedTime reports whether a busy client's state shows that a pause, timeout or deadline of its call has passed.
func (w *world) hasUsedTime() bool {
	for i := range w.clients {
		if w.clients[i].UsedTime {
			return true
		}
	}
	return false
}

// callHistory describes the time that has passed for a client during its current call.
type callHistory struct {
	pauses    []trace.SourcePos // positions of the main task's pauses that have ended, in order
	usedOther bool              // any other timer has fired, or a clock that the client can read has advanced
}

// isOutOfTime reports whether a busy client in the given state may give up merely because of time that it has used.
func (s *searcher) isOutOfTime(state int) bool {
	last := s.graph.load(state, s.newWorld())
	for i, call := range s.callHistories(state) {
		if call.usedOther {
			return true
		}
		if !last.clients[i].UsedTime {
			continue
		}
		routine := s.routinePauses(i)
		isRoutine := last.clients[i].Proc.Phase == trace.Acquiring && len(call.pauses) > 0 && isPrefix(call.pauses, routine)
		if !isRoutine {
			return true
		}
	}
	return false
}

func isPrefix(prefix, list []trace.SourcePos) bool {
	return len(prefix) <= len(list) && slices.Equal(prefix, list[:len(prefix)])
}

// callHistories follows the path to a state backwards, and returns the history of each client that is busy in it.
func (s *searcher) callHistories(state int) []callHistory {
	last := s.graph.load(state, s.newWorld())
	before := s.newWorld()
	calls := make([]callHistory, len(last.clients))
	var leftCall [MaxClients]bool
	for _, mv := range slices.Backward(s.graph.path(state)) {
		state = s.graph.parent(state)
		s.graph.load(state, before)
		clockAdvanced := last.server.ClockExposed() && before.server.Now() != last.server.Now()
		for i, c := range before.clients {
			leftCall[i] = leftCall[i] || !c.Busy || c.Proc.Phase != last.clients[i].Proc.Phase
			switch isOwnMove := int(mv.client) == i; {
			case leftCall[i]:
			case clockAdvanced && c.started:
				calls[i].usedOther = true
			case isOwnMove && before.endsPause(mv):
				calls[i].pauses = slices.Insert(calls[i].pauses, 0, c.At)
			case isOwnMove && mv.isTimer():
				calls[i].usedOther = true
			}
		}
	}
	return calls
}

// endsPause reports whether a move ends a pause of its client's main task.
func (w *world) endsPause(mv move) bool {
	c := &w.clients[mv.client]
	return mv.kind == fire && c.Timers[mv.arg].OfMain() && !c.Listening
}

// routinePauses returns the pauses that client i makes even if it acquires a free lock. They are not spent waiting for
// the lock, so they use none of the client's tries.
func (s *searcher) routinePauses(i int) []trace.SourcePos {
	if pauses, known := s.lockOuts.routinePauses[i]; known {
		return pauses
	}
	var pauses []trace.SourcePos
	run := s.newSoloRun(s.initialState(Budget{}), i)
	c := &run.state.clients[i]
	for c.Proc.Phase == trace.Acquiring && !run.acquireFailed {
		mv, ok := run.next(maxSoloMoves)
		if !ok {
			break
		}
		if run.state.endsPause(mv) {
			pauses = append(pauses, c.At)
		}
		run.apply(run.state, mv)
	}
	if len(c.Holds) == 0 {
		pauses = nil
	}
	s.lockOuts.routinePauses[i] = pauses
	return pauses
}

// hasRoutinePauses reports whether any client pauses even if it acquires a free lock.
func (s *searcher) hasRoutinePauses() bool {
	for i := range s.automata {
		if s.routinePauses(i) != nil {
			return true
		}
	}
	return false
}
