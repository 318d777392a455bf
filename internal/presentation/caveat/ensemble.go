package caveat

import (
	"lockstep/internal/course"
	"lockstep/scenarios"
)

// HasSimulatedEnsemble reports whether one real server has answered for the several servers that a run's pictures show.
func HasSimulatedEnsemble(r *scenarios.Result) bool {
	return r.Verdict != nil && r.Verdict.SimulatedServers > 0
}

// SimulatedEnsemble says that the servers in the pictures of such a run were not observed. It returns "" for any other run.
func SimulatedEnsemble(rec *scenarios.Recording) string {
	if !HasSimulatedEnsemble(rec.Result) {
		return ""
	}
	return messages.T("ensemble", "servers", rec.Result.Verdict.SimulatedServers)
}

// EnsembleLabel is the short form of [SimulatedEnsemble], for a run that has one.
func EnsembleLabel() string { return messages.T("ensemble.label") }

// describeUnobservedDisks qualifies a lesson's explanation of why real ZooKeeper servers survive a fault. It returns "" for any
// other run, and for one that has a verdict in place of the lesson's text.
func describeUnobservedDisks(run *scenarios.FinishedRun) string {
	isRealLesson := run.Real() && course.IsLesson(run.Plan.Scenario) && run.Result.Verdict == nil
	if !isRealLesson || !hasSessions(run.Plan) || !run.Plan.BreaksServers() {
		return ""
	}
	return messages.T("disks")
}
