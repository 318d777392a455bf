package caveat

import (
	"lockstep/internal/course"
	"lockstep/scenarios"
)

// describeUnobservedDisks qualifies a lesson's explanation of why real ZooKeeper servers survive a fault. It returns "" for any
// other run, and for one that has a verdict in place of the lesson's text.
func describeUnobservedDisks(rec *scenarios.Recording) string {
	isRealLesson := rec.Real() && course.IsLesson(rec.Plan.Scenario) && rec.Result.Verdict == nil
	if !isRealLesson || !hasSessions(rec.Plan) || !rec.Plan.BreaksServers() {
		return ""
	}
	return messages.T("disks")
}
