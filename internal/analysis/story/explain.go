package story

import (
	"lockstep/internal/analysis/fact"
	"lockstep/trace"
)

// Step explains the step that consists of the events in the range [from, c.N()). Events at index detailFrom or later
// are explained in full. In the earlier events, the clients in repeaters repeated actions from previous steps, and only
// the outcome for each client is described. Writes by other clients are explained wherever they occur.
func (nr Narrator) Step(c *trace.Cursor, from, detailFrom int, repeaters []trace.Node) Reasons {
	return wording{nr, c}.reasons(fact.Select(fact.Step(c, from, detailFrom, repeaters)))
}

// Explain returns the sentences that explain all events in the range [from, c.N()) in full.
func (nr Narrator) Explain(c *trace.Cursor, from int) string {
	return nr.Step(c, from, from, nil).String()
}
