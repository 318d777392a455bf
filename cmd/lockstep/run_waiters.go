package main

import (
	"slices"

	"lockstep/internal/fact/recount"
	"lockstep/internal/i18n"
	"lockstep/internal/status"
	"lockstep/scenarios"
	"lockstep/trace"
	"lockstep/trace/view"
)

// waiterLines holds the sentences about the clients that still wait for a lock at the end of a run.
type waiterLines struct {
	stuck       []string // the events show more than a wait for a holder
	queued      []string // they wait for a holder, which is no problem
	unexplained []string // the events show neither, or were not kept
}

func waitersOf(rec *scenarios.Recording) waiterLines {
	waiting := rec.Result.Waiting
	if len(waiting) == 0 {
		return waiterLines{}
	}
	if !rec.Trace.Kept() {
		return waiterLines{unexplained: []string{describeWaiting(waiting)}}
	}
	_, obstacle, reason := recount.BlockedClient(rec.Trace)
	switch {
	case reason == "":
		return ordinaryWaiters(rec)
	case isCycle(obstacle):
		return waiterLines{stuck: deadlockLines(namesOf(rec.Trace, obstacle.Owners), waiting)}
	case !hasLesson(rec.Plan, rec.Result):
		reason = "" // the explanation recounts it
	}
	return waiterLines{stuck: []string{newPainter().bad(i18n.JoinSentences(describeWaiting(waiting), reason))}}
}

// ordinaryWaiters describes waiters of which none is known to be stuck.
func ordinaryWaiters(rec *scenarios.Recording) waiterLines {
	waiting, holders := rec.Result.Waiting, namesOf(rec.Trace, awaitedHolders(rec.Trace))
	switch {
	case len(holders) == 0:
		return waiterLines{unexplained: []string{describeWaiting(waiting)}}
	case !followedScript(rec):
		return waiterLines{queued: []string{outcomeText.T("outcome.queued", "holders", i18n.List(holders), "who", i18n.List(waiting))}}
	}
	return waiterLines{queued: []string{runText.N("queued", len(holders), "holders", i18n.List(holders), "clients", i18n.List(waiting))}}
}

// followedScript reports whether a script, rather than a user or an error, decided when a run ended.
func followedScript(rec *scenarios.Recording) bool {
	return rec.Stopped == nil && !rec.Captured() && !rec.IsShell() && !rec.Result.Diverged()
}

// awaitedHolders returns the holders for which clients wait at the end of a run. It returns nil if a client waits for
// anything else.
func awaitedHolders(t *trace.Trace) (holders []trace.Node) {
	c := t.Cursor()
	c.Seek(t.Len())
	v := view.At(c)
	for n, obstacle := range status.Obstacles(t, v, status.All(c, v)) {
		if proc := c.State().Procs[n]; proc.Phase != trace.Acquiring || proc.Life == trace.Crashed {
			continue
		}
		if obstacle.Cause != status.Held {
			return nil
		}
		holders = append(holders, obstacle.Owners...)
	}
	slices.Sort(holders)
	return slices.Compact(holders)
}

func describeWaiting(clients []string) string {
	return runText.T("waiting", "clients", i18n.List(clients))
}

// deadlockLines names the clients that wait for each other, and then the other waiting ones.
func deadlockLines(cycle, waiting []string) []string {
	lines := []string{newPainter().bad(runText.T("deadlock", "clients", i18n.List(cycle)))}
	others := slices.DeleteFunc(slices.Clone(waiting), func(name string) bool { return slices.Contains(cycle, name) })
	if len(others) > 0 {
		lines = append(lines, describeWaiting(others))
	}
	return lines
}

// isCycle reports whether the obstacle is a deadlock of several clients, rather than of one that waits for itself.
func isCycle(o status.Obstacle) bool { return o.Cause == status.Deadlocked && len(o.Owners) > 1 }
