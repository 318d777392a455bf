package scenarios

import (
	"fmt"
	"slices"
	"strings"

	"lockstep/trace"
)

// CheckFeasible returns an error if the plan has a step that the backend cannot execute. [Run] rejects such a plan before it
// starts.
func CheckFeasible(p *Plan, b Backend) error {
	code := flatten(p.Script, nil)
	for i := 0; i < len(code); i++ {
		in := code[i]
		if in.step == nil {
			continue
		}
		if in.step.startsPart && whySkipped(b, code[i:partEnd(code, i)]) != "" {
			i = partEnd(code, i) - 1
			continue
		}
		err := p.checkServerCount(b.Trace(), in.step)
		if err == nil {
			err = checkSupported(b, in.step)
		}
		if err != nil {
			return p.positionError(in.step, err)
		}
	}
	return nil
}

// checkServerCount returns an error if a step injects a fault into a named server and the backend has a different
// number of servers than the plan. The step would change its meaning: stopping two of three servers loses the quorum,
// but stopping two of five does not.
func (p *Plan) checkServerCount(t *trace.Trace, s *ScriptStep) error {
	if s.Kind != Inject || !slices.Contains(p.Servers, s.Fault.Node) && !slices.Contains(p.Servers, s.Fault.Peer) {
		return nil
	}
	if servers := countServers(t); servers != len(p.Servers) {
		needed := fmt.Sprintf("%d servers", len(p.Servers))
		if len(p.Servers) == 1 {
			needed = "a standalone server"
		}
		return fmt.Errorf("%v: the scenario needs %s, but this run has %d", s.Fault, needed, servers)
	}
	return nil
}

func countServers(t *trace.Trace) (servers int) {
	for _, n := range t.Nodes {
		if n.Role == trace.Server {
			servers++
		}
	}
	return servers
}

// BreaksServers reports whether the plan's script injects a fault into a server.
func (p *Plan) BreaksServers() bool {
	return slices.ContainsFunc(flatten(p.Script, nil), func(in instruction) bool {
		return in.step != nil && in.step.Kind == Inject &&
			slices.Contains(append([]string{TheLeader, AllServers}, p.Servers...), in.step.Fault.Node)
	})
}

// checkSupported returns an error if the backend cannot execute the step.
func checkSupported(b Backend, s *ScriptStep) error {
	if s.Kind == Inject {
		f := s.Fault
		if f.Node == TheLeader || f.Node == AllServers { // not resolved until the step runs, so check the fault against any server
			f.Node = b.Trace().Name(b.Trace().Server())
		}
		for _, name := range []string{f.Node, f.Peer} {
			if _, ok := b.Trace().NodeNamed(name); !ok && name != "" && name != TheHolder {
				return fmt.Errorf("%v: unknown node %q; expected one of %s", f, name, nodeNames(b.Trace()))
			}
		}
		if err := b.Check(f); err != nil {
			return fmt.Errorf("%v: %w", s.Fault, err)
		}
		return nil
	}
	if simulationOf(b) == nil {
		return checkRealSupport(s)
	}
	return nil
}

// nodeNames lists the nodes for an error message. It includes every server but limits the number of other nodes.
func nodeNames(t *trace.Trace) string {
	const limit = 12
	var names []string
	for _, info := range t.Nodes {
		if info.Role == trace.Server || len(names) < limit {
			names = append(names, info.Name)
		}
	}
	return strings.Join(names, ", ")
}
