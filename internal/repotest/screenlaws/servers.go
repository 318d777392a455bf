package screenlaws

import (
	"slices"

	"lockstep/internal/analysis/fact"
	"lockstep/internal/presentation/scene"
	"lockstep/trace"
)

// serversIn returns the servers that the picture shows in a role.
func (s *screen) serversIn(role trace.ServerRoleKind) (servers []trace.Node) {
	for _, server := range s.picture.Servers {
		if server.Role == role {
			servers = append(servers, server.Node)
		}
	}
	return servers
}

// followersHaveLeader states that no server is a follower while there is no leader. A paused leader may still be one.
func (s *screen) followersHaveLeader() []string {
	isPaused := func(server scene.Server) bool { return s.cursor.State().Procs[server.Node].Health == trace.Paused }
	if len(s.serversIn(trace.Leading)) > 0 || slices.ContainsFunc(s.picture.Servers, isPaused) {
		return nil
	}
	if followers := s.serversIn(trace.Following); len(followers) > 0 {
		return []string{s.name(followers[0]) + " is a follower, but there is no leader"}
	}
	return nil
}

// successorsAreNamed states that the text names a server which the picture first shows as the new leader or master.
func (s *screen) successorsAreNamed() (violations []string) {
	if s.before == nil {
		return nil
	}
	for i, now := range s.picture.Servers {
		was := s.before.Servers[i].Role
		hasHadOtherLeader := s.leader != trace.NoNode && s.leader != now.Node
		followsElection := was == trace.Looking || hasHadOtherLeader
		isElected := now.Role == trace.Leading && was != trace.Leading && followsElection
		isPromoted := now.Role == trace.Master && was == trace.Replica
		resumes := s.before.Servers[i].Down // a deposed leader keeps its role until it notices
		takesOver := isElected || isPromoted
		if takesOver && !resumes && !s.namesSuccessor(now.Node) {
			violations = append(violations, now.Name+" takes over in the picture, but not in the text")
		}
	}
	return violations
}

func (s *screen) namesSuccessor(server trace.Node) bool {
	return slices.ContainsFunc(s.facts, func(f fact.Fact) bool {
		isSuccession := f.Kind.General() == fact.BecameLeader || f.Kind == fact.Promoted
		return isSuccession && f.Who[0] == server
	})
}

// namedLeaderIsDrawn states that the last server to which the text gives the lead has it in the picture, unless a fault follows.
func (s *screen) namedLeaderIsDrawn() []string {
	for _, f := range slices.Backward(s.facts) {
		switch f.Kind.General() {
		case fact.Faulted:
			return nil
		case fact.BecameLeader:
			if !slices.Contains(s.serversIn(trace.Leading), f.Who[0]) {
				return []string{s.name(f.Who[0]) + " becomes the leader in the text, but not in the picture"}
			}
			return nil
		}
	}
	return nil
}

// lostKeysAreDrawn states that a client is no rightful holder once the text says that a failover has lost its key.
func (s *screen) lostKeysAreDrawn() (violations []string) {
	for _, f := range s.facts {
		stillHolds := func(c scene.Client) bool { return c.Node == f.Other && c.State == scene.Holding }
		if f.Kind == fact.FailoverLosesKey && slices.ContainsFunc(s.picture.Clients, stillHolds) {
			violations = append(violations, s.name(f.Other)+" loses its key in the text, but not in the picture")
		}
	}
	return violations
}

// listingsAreComplete states that no ZooKeeper server looks empty for lack of a note, beside one that has a note about its copies.
func (s *screen) listingsAreComplete() (violations []string) {
	hasNote := func(server scene.Server) bool { return !server.Resource && server.Note != "" }
	if !s.picture.Reported || !slices.ContainsFunc(s.picture.Servers, hasNote) {
		return nil
	}
	for _, server := range s.picture.Servers {
		if !server.Resource && server.Note == "" {
			violations = append(violations, server.Name+" has no note beside the copies of another server")
		}
	}
	return violations
}
