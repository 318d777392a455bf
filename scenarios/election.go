package scenarios

import (
	"slices"

	"lockstep/trace"
)

// electionTag declares that a scenario's clients use their lock to elect a leader. No event can show that.
//
//i18n:ignore a tag
const electionTag = "leader election"

// markElection sets [trace.Trace.Election] if the plan is an election.
func (p *Plan) markElection(t *trace.Trace) {
	isTagged := p.Scenario != nil && slices.Contains(p.Scenario.Tags, electionTag)
	if isTagged && !t.Election && hasOneMutex(t) && p.hasElectionWords(t) {
		t.Election = true
	}
}

func hasOneMutex(t *trace.Trace) bool {
	permits := 0
	for _, n := range t.Permits {
		permits += n
	}
	return permits == 1
}

// hasElectionWords reports whether the messages for the run's servers have variants for an election. Those for an ensemble
// call its own leader "the servers' leader". Those for several Redis servers speak only of locks.
func (p *Plan) hasElectionWords(t *trace.Trace) bool { return p.service().Tree || hasOneServer(t) }

func hasOneServer(t *trace.Trace) bool {
	servers := 0
	for _, node := range t.Nodes {
		if node.Role == trace.Server {
			servers++
		}
	}
	return servers == 1
}
