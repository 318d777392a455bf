package exercise

import (
	"slices"

	"lockstep/internal/i18n"
	"lockstep/scenarios"
	"lockstep/trace/fault"
)

// faultNames names the kinds of fault that an answer to the plan's exercise must survive, as in "a crash and a lost reply".
// It returns "" if there are none.
func faultNames(p *scenarios.Plan) string {
	trials := p.Trials()
	injects := func(kind fault.Kind) bool {
		return slices.ContainsFunc(trials, func(t scenarios.Trial) bool { return t.Plan.Exercise.Breaks[kind] > 0 })
	}
	var names []string
	add := func(isTried bool, key string) {
		if isTried {
			names = append(names, gradeText.T(key))
		}
	}
	add(injects(fault.Crash), "fault.crash")
	add(injects(fault.Restart), "fault.restart")
	losesRequest, losesReply := injects(fault.DropRequest), injects(fault.DropReply)
	add(losesRequest && losesReply, "fault.lost-message") // one name keeps the headline short
	add(losesRequest && !losesReply, "fault.lost-request")
	add(losesReply && !losesRequest, "fault.lost-reply")
	add(injects(fault.Disconnect), "fault.lost-connection")
	add(injects(fault.Expire), "fault.expiry")
	add(slices.ContainsFunc(trials, hasTimeout), "fault.timeout")
	add(slices.ContainsFunc(trials, hasDeletion), "fault.delete")
	if names == nil {
		return ""
	}
	return i18n.ListAll(names)
}

func hasTimeout(t scenarios.Trial) bool {
	return hasTask(t.Plan, func(task scenarios.JobTask) bool { return task.Does == "acquire" && task.For > 0 })
}

func hasDeletion(t scenarios.Trial) bool {
	return hasTask(t.Plan, func(task scenarios.JobTask) bool { return task.Does == "delete" })
}

// hasTask reports whether any client's job has a matching task, at any depth.
func hasTask(p *scenarios.Plan, matches func(scenarios.JobTask) bool) bool {
	var contains func(scenarios.JobTask) bool
	contains = func(task scenarios.JobTask) bool {
		return matches(task) || slices.ContainsFunc(task.Do, contains) || slices.ContainsFunc(task.Else, contains)
	}
	return slices.ContainsFunc(p.Processes, func(name string) bool { return slices.ContainsFunc(p.Job(name), contains) })
}
