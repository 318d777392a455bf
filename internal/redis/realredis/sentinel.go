package realredis

import (
	"fmt"

	"lockstep/trace"
)

// sentinelActions maps the events that a sentinel publishes, keyed by channel and instance type, to their trace
// equivalents.
var sentinelActions = map[[2]string]trace.WorkKind{
	{"+sdown", "master"}:                        trace.Suspects,
	{"-sdown", "master"}:                        trace.Answers,
	{"+odown", "master"}:                        trace.Agrees,
	{"+try-failover", "master"}:                 trace.Campaigns,
	{"-failover-abort-no-good-slave", "master"}: trace.FindsNoReplica,
	{"-failover-abort-slave-timeout", "master"}: trace.Abandons,
	{"+selected-slave", "slave"}:                trace.Chooses,
	{"+promoted-slave", "slave"}:                trace.Replaces,
}

// recordSentinelEvent records an event that a sentinel has published. It handles "+switch-master" and the events in
// sentinelActions, and ignores all others. The fields of most events begin with an instance's type, name, host and
// port.
func (s *server) recordSentinelEvent(channel string, fields []string) {
	w := s.world
	action := trace.WorkInfo{Kind: sentinelActions[[2]string{channel, field(fields, 0)}], About: w.nodeAt(field(fields, 3))}
	switch action.Kind {
	case trace.NoWork:
		if channel == "+switch-master" { // fields: name, old host and port, new host and port
			s.setRole(trace.Sentinel, w.nodeAt(field(fields, 4)))
		}
		return
	case trace.Suspects, trace.Answers:
		s.cause = -1 // a new chain of events begins
	case trace.Agrees: // the last fields are "#quorum VOTES/NEEDED"
		fmt.Sscanf(field(fields, 5), "%d/", &action.Count)
		action.Of = int32(w.setup.Redis.Sentinels)
	case trace.Chooses:
		s.selectedReplica = action.About
	case trace.Abandons:
		action.About = s.selectedReplica
	case trace.Replaces:
		action.Before = s.role.Of
	}
	s.cause = w.recordWork(s.Node, s.cause, action)
	if action.Kind == trace.Replaces {
		s.setRole(trace.Sentinel, action.About) // the sentinel reports the new master from now on
	}
}
