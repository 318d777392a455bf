package caveat

import (
	"lockstep/internal/analysis/history"
	"lockstep/internal/course"
	"lockstep/scenarios"
)

// describeQueuedRequest names the first request that has waited in an outage that is too long for go-zookeeper. That
// library fails its unsent requests whenever it has tried every server. The result is "" if there is no such request, and for
// an unchanged lesson, whose text says what its clients do.
func describeQueuedRequest(run *scenarios.FinishedRun) string {
	isLesson := course.IsLesson(run.Plan.Scenario) && !run.Result.Diverged()
	if isLesson || run.Real() || !hasSessions(run.Plan) {
		return ""
	}
	request := history.FindQueuedRequest(run.Trace, run.Plan.World.Servers)
	if request == nil {
		return ""
	}
	return messages.T("queued-request", "client", request.Client, "n", request.Attempts, "time", request.At.String())
}
