package scenarios

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"lockstep/trace"
)

// commandMarker precedes a command in the text form of a move.
const commandMarker = "> "

// digestMarker precedes the digest of a command that has one, which comes before commandMarker.
const digestMarker = "digest="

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
		if m.Fault != nil {
			c.fault = m.Fault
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

// packShellMoves encodes the moves of a shell session for a link. Each is one line, and they are compressed together.
func packShellMoves(moves []Move) string {
	text := []byte("\n") // a session without moves must not encode to an empty value
	for _, m := range moves {
		text = fmt.Appendln(text, formatMove(m))
	}
	return pack(text)
}

// unpackShellMoves reverses packShellMoves.
func unpackShellMoves(value string) (moves []Move, err error) {
	text, err := unpack(value)
	if err != nil {
		return nil, err
	}
	for line := range strings.FieldsFuncSeq(string(text), func(r rune) bool { return r == '\n' }) {
		m, err := parseMove(line)
		if err != nil {
			return nil, err
		}
		if moves = append(moves, m); len(moves) > MaxShellCommands+maxLinkMoves {
			return nil, shellError("error.too_many", "max", MaxShellCommands)
		}
	}
	return moves, nil
}
