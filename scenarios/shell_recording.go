package scenarios

import (
	"context"
	"fmt"
	"slices"

	"lockstep/trace"
)

// recordShell runs the moves of a shell session in the simulator.
func recordShell(ctx context.Context, moves []Move) (*Recording, error) {
	return Record(ctx, shellPlan(shellClientCount(moves)), 0, moves, nil)
}

// savedShellPlan returns the plan of a shell session in a trace file, and verifies the trace's nodes.
func savedShellPlan(t *trace.Trace) (*Plan, error) {
	saved := capturePlan(t)
	p := shellPlan(min(max(len(saved.Processes), 1), MaxShellClients))
	if !slices.Equal(saved.Processes, p.Processes) || len(saved.Servers) == 0 || t.Nodes[0].Serves() {
		return nil, metadataError("nodes", fmt.Sprintf("%d nodes", len(t.Nodes)), "the clients c1, c2 and so on, followed by the servers")
	}
	p.Servers = saved.Servers
	return p, nil
}

// shellClientCount returns the number of the highest client that the moves of a shell session refer to.
func shellClientCount(moves []Move) int {
	clients, count := processNames(MaxShellClients), 1
	for _, m := range moves {
		c, _ := parseShellCommand(m.Command, clients)
		names := []string{c.client}
		if m.IsFault() {
			c.fault = &m.Fault
		}
		if c.fault != nil {
			names = append(names, c.fault.Node, c.fault.Peer)
		}
		for _, name := range names {
			count = max(count, slices.Index(clients, name)+1)
		}
	}
	return count
}
