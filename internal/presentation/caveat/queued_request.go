package caveat

import (
	"lockstep/internal/analysis/history"
	"lockstep/internal/course"
	"lockstep/scenarios"
)

// describeQueuedRequest names the first request that has waited in an outage that is too long for go-zookeeper. That
// library fails its unsent requests whenever it has tried every server. The result is "" if there is no such request, and for
// an unchanged lesson, whose text says what its clients do.
func describeQueuedRequest(rec *scenarios.Recording) string {
	isLesson := course.IsLesson(rec.Plan.Scenario) && !rec.Result.Diverged()
	if isLesson || rec.Real() || !hasSessions(rec.Plan) {
		return ""
	}
	request := history.FindQueuedRequest(rec.Trace, rec.Plan.World.Servers)
	if request == nil {
		return ""
	}
	return messages.T("queued-request", "client", request.Client, "n", request.Attempts, "time", request.At.String())
}
