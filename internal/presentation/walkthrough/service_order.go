package walkthrough

import (
	"cmp"
	"slices"

	"lockstep/internal/course"
	"lockstep/internal/i18n"
	"lockstep/scenarios"
	"lockstep/trace"
)

var text = i18n.Area("serviceorder")

// ServiceOrder lists the clients in the order of service, and names the first that overtook another. The text is in the
// display language.
//
// It returns "" for a run without jitter, because equal delays make even an unfair lock serve in order of arrival. It also
// does so unless the run follows the script of a built-in lesson. In other runs, a client may not request the lock as it starts.
func ServiceOrder(run *scenarios.FinishedRun) string {
	plan, t := run.Plan, run.Trace
	followsLesson := course.IsLesson(plan.Scenario) && plan.Card.Describes(run.Result)
	summary := t.Summary()
	served := summary.Acquired
	if plan.World.Jitter == 0 || !followsLesson || len(served) < 2 {
		return ""
	}
	arrived := slices.SortedStableFunc(slices.Values(served), func(a, b trace.Node) int {
		return cmp.Compare(summary.Proc(a).Started, summary.Proc(b).Started)
	})
	clients := i18n.List(t.Names(served))
	for i, client := range served {
		if client != arrived[i] {
			return text.T("overtaken", "clients", clients, "later", t.Name(client), "earlier", t.Name(arrived[i]))
		}
	}
	return text.T("in-order", "clients", clients)
}
