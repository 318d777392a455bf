package story

import (
	"slices"

	"lockstep/internal/analysis/fact"
	"lockstep/trace"
)

// Explain returns a few sentences that explain the events in the range [from, c.N()); see [Narrator.Reasons].
func (nr Narrator) Explain(c *trace.Cursor, from int, repeaters ...trace.Node) string {
	return nr.Reasons(c, from, repeaters...).String()
}

// Reasons explains the events in the range [from, c.N()). If repeaters is not empty, the first sentence states that
// those clients repeated earlier actions before these events. [Narrator.Step] also describes the outcome of such
// repetitions.
func (nr Narrator) Reasons(c *trace.Cursor, from int, repeaters ...trace.Node) Reasons {
	facts := fact.Select(fact.Step(c, from, from, nil))
	if len(repeaters) > 0 {
		facts = slices.Insert(facts, 0, fact.Fact{Kind: fact.RepeatsActions, Who: repeaters})
	}
	return wording{nr, c}.reasons(facts)
}

// Step explains the step that consists of the events in the range [from, c.N()). Events at index detailFrom or later
// are explained in full. In the earlier events, the clients in repeaters repeated actions from previous steps, and only
// the outcome for each client is described. Writes by other clients are explained wherever they occur.
func (nr Narrator) Step(c *trace.Cursor, from, detailFrom int, repeaters []trace.Node) Reasons {
	return wording{nr, c}.reasons(fact.Select(fact.Step(c, from, detailFrom, repeaters)))
}
