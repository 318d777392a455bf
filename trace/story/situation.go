package story

import (
	"lockstep/internal/i18n"
	"lockstep/trace"
	"lockstep/trace/view"
)

var situationText = i18n.Area("situation")

// situation says which clients hold a lock and which are waiting at the cursor. It replaces withdrawn narration.
func situation(c *trace.Cursor) string {
	v, groups := view.At(c), map[string][]trace.Node{}
	for i, p := range c.State().Procs {
		n := trace.Node(i)
		if p.IsHolder() {
			key := "thinks"
			if v.HasLock(n) {
				key = "holds"
			}
			groups[key] = append(groups[key], n)
		}
		if p.Waits() {
			groups["waits"] = append(groups["waits"], n)
		} else if p.WantsLock() {
			groups["requests"] = append(groups["requests"], n)
		}
	}
	lock := situationText.T("lock")
	if len(c.Trace().Places) > 1 {
		lock = situationText.T("lock.any")
	}
	var sentences []string
	for _, key := range []string{"holds", "thinks", "requests", "waits"} {
		if nodes := groups[key]; len(nodes) > 0 {
			sentences = append(sentences, situationText.N(key, len(nodes), "who", List(nodeNames(c, nodes)), "lock", lock))
		}
	}
	if len(groups["waits"])+len(groups["requests"]) == 0 {
		sentences = append(sentences, situationText.T("nobody"))
	}
	return i18n.JoinSentences(sentences...)
}

// explainNarration adds the text of a Say event or, if it was withdrawn, the situation at the end of the step.
func (x *explainer) explainNarration(e *trace.Event) {
	const weight = 9
	switch {
	case !x.cursor.Trace().Withdrawn(e.N):
		x.sentences = append(x.sentences, sentence{Narration(e.Text), weight})
	case e.N == x.cursor.N()-1: // otherwise the rest of the step says what happened
		x.sentences = append(x.sentences, sentence{situation(x.cursor), weight})
	}
}

// narrationLine returns the transcript text of a Say event, which the cursor has just passed. It returns false if the
// text would repeat the situation from the previous line.
func narrationLine(c *trace.Cursor, e *trace.Event) (string, bool) {
	if !c.Trace().Withdrawn(e.N) {
		return Narration(e.Text), true
	}
	return situation(c), !c.Trace().Withdrawn(e.N - 1)
}
