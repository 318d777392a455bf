package check

import (
	"slices"
	"time"

	"lockstep/internal/recipe"
	"lockstep/internal/record/label"
	"lockstep/sim"
)

// maxPileRecords ends a run that adds many records at once, because each makes every later step slower.
const maxPileRecords = 4 * tallPile

// awaitPile lets the holders release the lock and the clients run with their real timers. It reports a violation if a pile then
// grows while no client makes progress. The script keeps only the first steps, and awaitPile returns the time at which it ends.
//
// There is no violation, and the check stays inconclusive, if a client makes progress, or may be waiting for a lease, a deadline
// or the end of a long for loop. The same is true if the pile grows only while the clients take steps in turn.
func (r *replay) awaitPile() (built pile, elapsed time.Duration) {
	r.runWhileProgressing()
	elapsed = r.now()
	shown := len(r.script)
	progress := r.progress
	timers := r.wakeTimers()
	meter := newPileMeter(r.records[0])
	for meter.tallest.height < tallPile {
		hasEnded := r.progress != progress || r.err != nil || r.model.ctx.Err() != nil
		isTooSlow := len(r.records[0]) > maxPileRecords
		if hasEnded || isTooSlow || !meter.isGrowing() || !r.takeEarliestStep() {
			return pile{}, elapsed
		}
		meter.measure(r.records[0])
	}
	r.script = r.script[:shown]
	i := r.busyClient()
	if i < 0 || r.timeMayHelp(timers) || !r.model.outlastsDeadlines(r.now()-elapsed) {
		return pile{}, elapsed
	}
	mayBeContention := r.hasRival(i) && r.now()-elapsed <= stallTime
	if mayBeContention {
		return pile{}, elapsed
	}
	r.report(violation{kind: Stuck, client: i, symptom: pilesUp})
	return meter.tallest, elapsed
}

// timeMayHelp reports whether the clients may be waiting for a lease to end, or for one of the earlier timers.
func (r *replay) timeMayHelp(earlier []sim.Choice) bool {
	isEarlier := func(timer sim.Choice) bool { return slices.Contains(earlier, timer) }
	return r.longestLease() > 0 || r.sawTimestamps || slices.ContainsFunc(r.wakeTimers(), isEarlier)
}

func (r *replay) wakeTimers() (all []sim.Choice) {
	for _, node := range r.nodes.clients {
		all = append(all, r.world.Timers(node, label.WakeTimer)...)
	}
	return all
}

// outlastsDeadlines reports whether d exceeds every deadline of the recipe, for which the simulator has no timers. The end of a
// widened loop is a deadline that no time outlasts.
func (m *model) outlastsDeadlines(d time.Duration) bool {
	sawDeadline := false
	for _, a := range m.automata {
		for _, state := range a.States {
			for _, t := range state.Timers {
				mayBePending := t.After >= d || t.After == recipe.LoopDeadline
				if t.Deadline && mayBePending {
					return false
				}
				sawDeadline = sawDeadline || t.Deadline
			}
		}
	}
	_, hasDeadline := m.recipe.Uses("deadline")
	return sawDeadline || !hasDeadline
}

// readsClock reports whether the recipe can measure time without a timer or a deadline.
func (m *model) readsClock() bool {
	_, usesClock := m.recipe.Uses("clock")
	return usesClock || m.readsWallClock || m.observed.clockRead != nil
}
