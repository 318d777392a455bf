package scenarios

import (
	"slices"

	"lockstep/trace"
)

// The servers of an ensemble notice a partition or a paused leader only after syncLimit, which can be later than any session
// expires. The run is inactive until then, but a driven run must not stop, because the election needs no further move.

// isFailingOver reports whether a server of an ensemble is about to change its role. It gives up after the time allowed for an
// election, because a partial partition can make servers change their roles forever.
func (s *Simulation) isFailingOver() bool {
	if !s.timing.Ensemble || s.world.Idle() > maxElectionTicks*s.timing.Tick {
		return false
	}
	var running []trace.Node
	total := 0
	for n, info := range s.Trace().Nodes {
		if info.Role != trace.Server {
			continue
		}
		total++
		if s.world.Health(trace.Node(n)) == trace.Alive {
			running = append(running, trace.Node(n))
		}
	}
	return slices.ContainsFunc(running, func(n trace.Node) bool { return s.willChangeRole(n, running, total) })
}

// willChangeRole reports whether a server's role does not match what it can reach, in an ensemble of the given size.
func (s *Simulation) willChangeRole(server trace.Node, running []trace.Node, size int) bool {
	roles := s.Trace().Head().ServerRoles
	leads := func(n trace.Node) bool { return roles[n].Kind == trace.Leading }
	reached := slices.DeleteFunc(slices.Clone(running), func(n trace.Node) bool { return !s.world.Reachable(server, n) })
	hasQuorum := len(reached) > size/2
	switch role := roles[server]; role.Kind {
	case trace.Leading:
		return !hasQuorum
	case trace.Following:
		return !slices.Contains(reached, role.Of) || !leads(role.Of)
	}
	canElect := hasQuorum && !slices.ContainsFunc(running, leads)
	return canElect || slices.ContainsFunc(reached, leads)
}
