package overview

import (
	"lockstep/internal/course"
	"lockstep/scenarios"
)

// Advises reports whether some runs have an overview whose summary says which service to choose. The runs must have kept
// their events.
func Advises(recordings []*scenarios.Recording) bool {
	if len(recordings) < MinRuns {
		return false
	}
	var runs []*run
	for i, rec := range recordings {
		runs = append(runs, newRun(i, rec))
	}
	return isChoiceOfService(runs)
}

// isChoiceOfService reports whether the runs are those of a built-in lesson that takes each service through a failover. The advice
// is tested only against that lesson's locks and faults, so a user's scenario keeps its own conclusions.
func isChoiceOfService(runs []*run) bool {
	return course.IsLesson(runs[0].rec.Plan.Scenario) && isFailover(runs) && servicesDiffer(runs)
}

// advise returns a summary that says when to choose each service, and what none of them prevents.
func advise(runs []*run) Summary {
	s := Summary{Term: msg.T("advice.title"), Means: msg.T("advice.limits")}
	for _, r := range runs {
		s.Notes = append(s.Notes, Note{Run: r.index, Text: r.advice()})
	}
	return s
}

// advice says when to choose the run's service.
func (r *run) advice() string {
	if r.wasReplicatedInTime() {
		return msg.T("advice.in-time")
	}
	return r.text.T("advice", "server", r.trace.Name(r.outage.server))
}

// wasReplicatedInTime reports whether a promoted replica had the lock, which asynchronous replication does not guarantee.
func (r *run) wasReplicatedInTime() bool { return r.hasPromotion() && r.outage.fate == kept }
