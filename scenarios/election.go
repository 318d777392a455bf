package scenarios

import (
	"slices"

	"lockstep/trace"
)

// electionTag declares that a scenario's clients use their lock to elect a leader. No event can show that.
//
//i18n:ignore a tag
const electionTag = "leader election"

// markElection sets [trace.Trace.Election] if the plan is an election, and returns t.
func (p *Plan) markElection(t *trace.Trace) *trace.Trace {
	isTagged := p.Scenario != nil && slices.Contains(p.Scenario.Tags, electionTag)
	if isTagged && !t.Election && hasOneMutex(t) && hasOneServer(t) {
		t.Election = true
	}
	return t
}

func hasOneMutex(t *trace.Trace) bool {
	permits := 0
	for _, n := range t.Places {
		permits += n
	}
	return permits == 1
}

// hasOneServer reports whether "leader" can only mean a client. An ensemble has a leader and elections of its own.
func hasOneServer(t *trace.Trace) bool {
	servers := 0
	for _, node := range t.Nodes {
		if node.Role == trace.Server {
			servers++
		}
	}
	return servers == 1
}
