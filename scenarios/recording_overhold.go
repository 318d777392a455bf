package scenarios

import (
	"context"
	"maps"
	"slices"

	"lockstep/internal/analysis/findings"
)

// A lapse is the expiry of a lease while its healthy holder waits for the order to release (see run_overhold.go). A scenario may cause
// one on purpose, to show a slow client. Every other lapse is an overhold: Lockstep has caused it, so it is no fault of the lock.

// overholds returns the lapses of a run of p that its script does not intend.
func (p *Plan) overholds(ctx context.Context, seed uint64, lapses []lapse, progress func(events int)) ([]findings.Overhold, error) {
	if p.OtherLock() == "" { // the script was written for this lock
		lapses = slices.DeleteFunc(lapses, func(l lapse) bool { return !l.isDriven })
	}
	if len(lapses) == 0 {
		return nil, nil
	}
	intent, err := p.scriptIntent(ctx, seed, progress)
	if err != nil {
		return nil, err
	}
	var all []findings.Overhold
	for _, l := range lapses {
		if !intent.covers(l) {
			all = append(all, l.Overhold)
		}
	}
	return all, nil
}

// A scriptIntent holds the lapses that a script asks for.
type scriptIntent struct {
	holds map[longHold]bool
	slow  []string // the clients that outlast their lease in one of those holds; they stay slow when the script has stopped
}

// covers reports whether the script asks for a lapse.
func (s scriptIntent) covers(l lapse) bool {
	return slices.ContainsFunc(l.Clients, func(client string) bool {
		if l.isDriven {
			return slices.Contains(s.slow, client)
		}
		return s.holds[longHold{l.step, client}]
	})
}

// scriptIntent finds the intended lapses by running the script without moves. With another lock, it uses those of the scenario's
// own lock, and the holds whose length the script has chosen.
func (p *Plan) scriptIntent(ctx context.Context, seed uint64, progress func(events int)) (scriptIntent, error) {
	intent := scriptIntent{holds: map[longHold]bool{}}
	own, err := p.withOwnLock()
	if err != nil {
		return intent, err
	}
	lapses, err := own.scriptLapses(ctx, seed, progress)
	if err != nil {
		return intent, err
	}
	for _, l := range lapses {
		for _, client := range l.Clients {
			intent.holds[longHold{l.step, client}] = true
		}
	}
	if own != p {
		timed, err := intendedHolds(ctx, p, seed, progress)
		if err != nil {
			return intent, err
		}
		maps.Copy(intent.holds, timed)
		if lapses, err = p.scriptLapses(ctx, seed, progress); err != nil {
			return intent, err
		}
	}
	for _, l := range lapses {
		if intent.covers(l) {
			intent.slow = append(intent.slow, l.Clients...)
		}
	}
	return intent, nil
}

// scriptLapses returns the lapses of the plan's script, without any move.
func (p *Plan) scriptLapses(ctx context.Context, seed uint64, progress func(events int)) ([]lapse, error) {
	var watch *holdWatch
	err := followScript(ctx, p, seed, nil, progress, func(stepped *steppedRun, _ []longHold) bool {
		if watch == nil {
			watch = newHoldWatch(stepped)
		}
		watch.observe()
		return !watch.isOver
	})
	if err != nil {
		return nil, err
	}
	return watch.lapses, nil
}

// beforeOverhold returns the number of events after which to play the run out. That is at, or else the start of an overhold that
// precedes it. It ignores an overhold that began before one of the moves, because going back would undo that move.
func (r *Recording) beforeOverhold(at int) int {
	lastMove := -1
	if moves := r.movesBefore(at); len(moves) > 0 {
		lastMove = moves[len(moves)-1].At
	}
	for _, o := range r.Result.supplement.Overholds {
		if o.IdleFrom > lastMove && o.Event < at {
			return min(at, o.IdleFrom)
		}
	}
	return at
}

// mayHaveStaleEnding reports whether r is a what-if that an earlier release would have saved without its overholds, or with another
// control.
func (r *Recording) mayHaveStaleEnding() bool {
	if !r.Driven() || r.Real() || !r.Plan.UsesLock() {
		return false
	}
	hasControl := r.Result.supplement.WithoutMoves != ""
	return hasControl || r.Plan.mayHaveLease()
}

// adoptEnding takes the overholds and the result of the control from a replay of r.
func (r *Recording) adoptEnding(replay *Recording) {
	stored := &r.Result.supplement
	fresh := replay.Result.supplement
	stored.Overholds = fresh.Overholds
	stored.WithoutMoves = fresh.WithoutMoves
	stored.ControlKeptWaits = fresh.ControlKeptWaits
	r.judged = judgment{}
}

// inheritOverhold copies an overhold from a simulated run to r, its repetition on the real clock, if it has caused an overlap. The
// repetition has waited just as long, but has other events, so the overhold is placed at its first overlap.
func (r *Recording) inheritOverhold(simulated *Recording) {
	cause := simulated.Findings().OverlapCause
	overlaps := r.Trace.Summary().Violations
	if cause != nil && len(overlaps) > 0 {
		event := overlaps[0].Event
		r.Result.supplement.Overholds = []findings.Overhold{{Clients: cause.Clients, IdleFrom: event, Event: event}}
	}
}
