package scenarios

import (
	"errors"
	"fmt"
	"slices"
)

// A whatIf applies the user's moves, such as faults, to a simulated run. [execution.run] calls it between turns. The run of a
// lesson as written has a whatIf without moves.
type whatIf struct {
	run     *steppedRun
	pending []Move      // the moves that have yet to be made, in event order
	made    int         // the number of other moves
	observe func() bool // see [steppedRun.runWithMoves]
}

// errSeenEnough ends a run whose observer has no use for the rest.
var errSeenEnough = errors.New("the replay was stopped")

// betweenTurns shows the run to the observer, and applies the moves that are due. The observer sees the effect of each.
func (w *whatIf) betweenTurns() error {
	for w.observe() {
		if len(w.pending) == 0 || w.run.Trace().Len() < w.pending[0].At {
			return nil
		}
		if err := w.run.apply(w.pending[0]); err != nil {
			return err
		}
		w.pending = w.pending[1:]
		w.made++
	}
	return errSeenEnough
}

// isDone reports whether every move has been made.
func (w *whatIf) isDone() bool { return len(w.pending) == 0 }

// checkAllReached returns an error if the run has ended before a move that drives it. Released links may have moves of the
// other kinds there, which are ignored.
func (w *whatIf) checkAllReached() error {
	if i := slices.IndexFunc(w.pending, Move.Drives); i >= 0 {
		m := w.pending[i]
		return fmt.Errorf("%s: the move is at event %d, but the run has only %d events", quote(m.String()), m.At, w.run.Trace().Len())
	}
	return nil
}

// apply makes a move at the current point of the run.
func (sr *steppedRun) apply(m Move) error {
	isDriven := sr.runner.mode.has(driven)
	switch {
	case m.Kind == CommandMove:
		return fmt.Errorf("%s: only a shell session can have commands", quote(m.Command))
	case sr.shell != nil && m.Drives():
		return fmt.Errorf("%s: a shell session has no script, so it cannot be driven", quote(m.String()))
	case isDriven && m.isEditMarker(): // there is no script to adapt to the edited lock
		return nil
	case isDriven && m.IsFault(): // nor one to continue after the fault
		m.Kind = DrivingFaultMove
	}
	if err := sr.runner.enter(modeAfter[m.Kind]); err != nil {
		return err
	}
	if m.Drives() {
		return sr.drive(m)
	}
	if isOver := sr.wait != nil && sr.wait.runOver; isOver && m.Kind != EditMove { // resume the run
		sr.wait, sr.runner.ended = nil, false
	}
	switch m.Kind {
	case FaultMove:
		return sr.runner.applyFault(m.Fault)
	case LastingFaultMove, SettlingFaultMove:
		return sr.injectLasting(m.Fault)
	case PickMove:
		if _, err := sr.Choices(); err != nil { // let the script run first
			return err
		}
		return sr.runner.take(&ScriptStep{Kind: Take, Pick: m.Pick})
	}
	return nil // the other kinds only change the mode
}
