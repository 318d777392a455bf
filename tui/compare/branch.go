package compare

import (
	"lockstep/scenarios"
	"lockstep/trace/story"
)

// branchName says in a few words what a run is beside the one that it leaves: what it began with.
func (m *Model) branchName(rec *scenarios.Recording) string {
	if rec.Parent != nil && rec.Parent.Plan != rec.Plan {
		return m.say("branch.lock", "file", rec.Plan.Lock)
	}
	if rec.Parent == nil || len(rec.Moves) == 0 {
		return m.say("branch.main")
	}
	switch move := rec.Moves[len(rec.Moves)-1]; {
	case move.Fault != nil:
		return story.FaultName(*move.Fault)
	case move.Pick.From != "":
		return m.say("branch.pick", "from", move.Pick.From, "to", move.Pick.Node)
	default:
		return m.say("branch.timer", "node", move.Pick.Node)
	}
}
