package main

import (
	"lockstep/internal/analysis/findings"
	"lockstep/internal/analysis/recap"
	"lockstep/internal/analysis/status"
	"lockstep/internal/i18n"
	"lockstep/scenarios"
)

// waitLine states a finding about clients that still wait when a run ends.
func waitLine(run *scenarios.FinishedRun, f findings.Finding) string {
	isSuspect := f.Status == findings.Violation || f.Obstacle.Cause.IsUnusual()
	if !recap.IsDeadlock(f) && !hasLesson(run.Plan, run.Result) { // the explanation describes what blocks the waiter
		f.Obstacle = status.Obstacle{}
	}
	line := recap.Finding(run.Trace, f)
	if isSuspect {
		return newPainter().bad(line)
	}
	return line
}

// queuedLines names the clients that wait for a holder when a run ends, which is no problem.
func queuedLines(run *scenarios.FinishedRun) []string {
	waiters, holders := run.Findings().Queue()
	if _, namesWaiters := run.Findings().First(findings.Progress); namesWaiters || len(waiters) == 0 {
		return nil
	}
	who, whom := i18n.List(run.Trace.Names(waiters)), i18n.List(run.Trace.Names(holders))
	if !followedScript(run) {
		return []string{outcomeText.T("outcome.queued", "holders", whom, "who", who)}
	}
	return []string{runText.N("queued", len(holders), "holders", whom, "clients", who)}
}

// followedScript reports whether a script, rather than a user or an error, decided when a run ended.
func followedScript(run *scenarios.FinishedRun) bool {
	return run.Stopped == nil && !run.Captured() && !run.IsShell() && !run.Result.Diverged()
}
