package scenarios

import (
	"context"
	"math"
	"slices"
	"sort"
	"time"

	"lockstep/internal/record/usermove"
	"lockstep/trace"
)

// The control of a what-if is the same run without the user's faults and acts. To be fair, it stops the script at the same moment,
// keeps the user's waits, and is played out at the same time, unless an overhold would come first.

// runControl finds out whether a bad ending needs the user's moves.
func (r *Recording) runControl(ctx context.Context, progress func(events int)) error {
	first := r.firstExperiment()
	if first < 0 || r.playOut() == nil || !r.Findings().Ending.NeedsControl() {
		return nil
	}
	// If the user has only waited, those waits are the moves to leave out.
	keepsWaits := slices.ContainsFunc(r.Moves[first:], Move.waits) && slices.ContainsFunc(r.Moves[first:], Move.interferes)
	moves, err := r.controlMoves(ctx, first, keepsWaits, progress)
	if err != nil {
		return err
	}
	control, err := r.recordControl(ctx, moves, progress)
	if err != nil {
		return err
	}
	r.Result.supplement.WithoutMoves = control.Findings().Ending.Kind
	r.Result.supplement.ControlKeptWaits = keepsWaits
	r.judged = judgment{}
	return nil
}

// controlMoves returns the moves of the control, given the index of the user's first experiment.
func (r *Recording) controlMoves(ctx context.Context, first int, keepsWaits bool, progress func(events int)) ([]Move, error) {
	moves := slices.Clone(r.Moves[:first])
	hasStoppedScript := false
	for i, m := range r.Moves[first:] {
		switch {
		case m.finishes(), m.waits() && keepsWaits: // the control has it too
		case m.Drives() && !hasStoppedScript:
			m = idleMoveAt(m.At)
		default:
			continue
		}
		hasStoppedScript = true
		if i > 0 { // from the first move on, the two runs have different events
			control, err := r.recordControl(ctx, moves, progress)
			if err != nil {
				return nil, err
			}
			sameTime := control.placeAfter(r.timeAt(max(0, m.At-1)))
			m.At = control.beforeOverhold(sameTime)
		}
		moves = append(moves, m)
	}
	return moves, nil
}

// recordControl records r's plan with other moves. The run passes its idle point, as r may have.
func (r *Recording) recordControl(ctx context.Context, moves []Move, progress func(events int)) (*Recording, error) {
	c := newRecorder(r.Plan, r.Seed, moves, progress)
	c.idle.stopAt = math.MaxInt
	return c.record(ctx)
}

// placeAfter returns the first step boundary that follows both the run's moves and the given time.
func (r *Recording) placeAfter(when trace.Time) int {
	c := r.Trace.Cursor()
	at := sort.Search(r.Trace.Len(), func(n int) bool { return c.At(n).At > when })
	if len(r.Moves) > 0 {
		at = max(at, r.Moves[len(r.Moves)-1].At+1)
	}
	return r.Boundary(at)
}

// idleMoveAt returns a move that stops the script and does nothing else: the shortest wait.
func idleMoveAt(event int) Move {
	return ActAt(event, usermove.Act{Kind: usermove.Wait, For: time.Millisecond}.String())
}

func (m Move) waits() bool {
	a, err := usermove.Parse(m.Act)
	return err == nil && a.Kind == usermove.Wait
}

// interferes reports whether the move does more than let the run continue.
func (m Move) interferes() bool { return !m.isEditMarker() && !m.finishes() && !m.waits() }
