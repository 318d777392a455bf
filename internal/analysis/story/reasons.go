package story

import (
	"lockstep/internal/analysis/fact"
	"lockstep/internal/i18n"
	"lockstep/trace"
)

// Reasons holds the sentences that explain a step, in event order.
type Reasons []sentence

// A sentence is the wording of one fact with its consequences.
type sentence struct {
	text  string
	brief string // what remains if there is no room for text; "" unless the fact is critical or essential

	event   int
	subject trace.Node
}

// Source returns the event that r[i] describes, and its subject, which is [trace.NoNode] unless it is about exactly one node.
func (r Reasons) Source(i int) (event int, subject trace.Node) { return r[i].event, r[i].subject }

// With returns the explanation with one more sentence about an event, which no lack of space removes.
func (r Reasons) With(text string, event int) Reasons {
	return append(r[:len(r):len(r)], sentence{text: text, brief: text, event: event, subject: trace.NoNode})
}

// String returns the explanation of the step.
func (r Reasons) String() string { return r.Text(len(r)) }

// Text returns the explanation for a small space. It gives the last limit facts in full. Of the earlier ones, it gives
// the key events in brief, with their causes.
func (r Reasons) Text(limit int) string {
	texts := make([]string, len(r))
	for i, s := range r {
		texts[i] = s.text
		if i < len(r)-limit {
			texts[i] = s.brief
		}
	}
	return i18n.JoinSentences(texts...)
}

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
