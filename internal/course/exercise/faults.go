package exercise

import (
	"slices"

	"lockstep/internal/i18n"
	"lockstep/scenarios"
	"lockstep/trace/fault"
)

// faultKinds lists the kinds of fault that an exercise can ask for, with the keys of their names.
var faultKinds = []struct {
	kind fault.Kind
	key  string
}{
	{fault.Crash, "fault.crash"},
	{fault.Restart, "fault.restart"},
	{fault.DropRequest, "fault.lost-request"},
	{fault.DropReply, "fault.lost-reply"},
	{fault.Disconnect, "fault.lost-connection"},
	{fault.Expire, "fault.expiry"},
}

// Faults names the kinds of fault that an answer to the plan's exercise must survive, as in "a crash and a lost reply".
// It returns "" if there are none.
func Faults(p *scenarios.Plan) string {
	trials := p.Trials()
	var names []string
	for _, f := range faultKinds {
		if slices.ContainsFunc(trials, func(t scenarios.Trial) bool { return t.Plan.Mend.Breaks[f.kind] > 0 }) {
			names = append(names, gradeText.T(f.key))
		}
	}
	if slices.ContainsFunc(trials, hasTimeout) {
		names = append(names, gradeText.T("fault.timeout"))
	}
	if slices.ContainsFunc(trials, hasDeletion) {
		names = append(names, gradeText.T("fault.delete"))
	}
	if names == nil {
		return ""
	}
	return i18n.ListAll(names)
}

func hasTimeout(t scenarios.Trial) bool {
	return hasTask(t.Plan, func(task scenarios.Task) bool { return task.Does == "acquire" && task.For > 0 })
}

func hasDeletion(t scenarios.Trial) bool {
	return hasTask(t.Plan, func(task scenarios.Task) bool { return task.Does == "delete" })
}

// hasTask reports whether any client's job has a matching task, at any depth.
func hasTask(p *scenarios.Plan, matches func(scenarios.Task) bool) bool {
	var contains func(scenarios.Task) bool
	contains = func(task scenarios.Task) bool {
		return matches(task) || slices.ContainsFunc(task.Do, contains) || slices.ContainsFunc(task.Else, contains)
	}
	return slices.ContainsFunc(p.Processes, func(name string) bool { return slices.ContainsFunc(p.Job(name), contains) })
}
