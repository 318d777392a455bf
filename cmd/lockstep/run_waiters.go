package main

import (
	"lockstep/internal/analysis/findings"
	"lockstep/internal/analysis/recap"
	"lockstep/internal/analysis/status"
	"lockstep/internal/i18n"
	"lockstep/scenarios"
)

// waitLine states a finding about clients that still wait when a run ends.
func waitLine(rec *scenarios.Recording, f findings.Finding) string {
	isSuspect := f.Status == findings.Violation || f.Obstacle.Cause.IsUnusual()
	if !recap.IsDeadlock(f) && !hasLesson(rec.Plan, rec.Result) { // the explanation describes what blocks the waiter
		f.Obstacle = status.Obstacle{}
	}
	line := recap.Finding(rec.Trace, f)
	if isSuspect {
		return newPainter().bad(line)
	}
	return line
}

// queuedLines names the clients that wait for a holder when a run ends, which is no problem.
func queuedLines(rec *scenarios.Recording) []string {
	waiters, holders := rec.Findings().Queue()
	if _, namesWaiters := rec.Findings().First(findings.Progress); namesWaiters || len(waiters) == 0 {
		return nil
	}
	who, whom := i18n.List(rec.Trace.Names(waiters)), i18n.List(rec.Trace.Names(holders))
	if !followedScript(rec) {
		return []string{outcomeText.T("outcome.queued", "holders", whom, "who", who)}
	}
	return []string{runText.N("queued", len(holders), "holders", whom, "clients", who)}
}

// followedScript reports whether a script, rather than a user or an error, decided when a run ended.
func followedScript(rec *scenarios.Recording) bool {
	return rec.Stopped == nil && !rec.Captured() && !rec.IsShell() && !rec.Result.Diverged()
}
