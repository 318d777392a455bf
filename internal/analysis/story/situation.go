package story

import (
	"lockstep/internal/analysis/status"
	"lockstep/internal/analysis/view"
	"lockstep/internal/i18n"
	"lockstep/trace"
)

var situationText = i18n.Area("situation")

var situationKeys = map[status.Kind]string{
	status.Holding:   "holds",
	status.Split:     "split",
	status.Early:     "thinks",
	status.Stale:     "thinks",
	status.Acquiring: "requests",
	status.Waiting:   "waits",
	status.Waking:    "wakes",
}

// Situation says which clients hold a lock and which are waiting at the cursor. It replaces withdrawn narration.
func Situation(c *trace.Cursor) string {
	groups := map[string][]trace.Node{}
	for n, client := range status.All(c, view.At(c)) {
		add := func(key string) { groups[key] = append(groups[key], trace.Node(n)) }
		add(situationKeys[client.Kind])
		switch {
		case client.ThinksItHolds() && client.Blocked:
			add("waits")
		case client.ThinksItHolds() && client.Requests:
			add("requests")
		}
	}
	lock := situationText.T("lock")
	if len(c.Trace().Permits) > 1 {
		lock = situationText.T("lock.any")
	}
	var sentences []string
	for _, key := range []string{"holds", "split", "thinks", "requests", "wakes", "waits"} {
		if nodes := groups[key]; len(nodes) > 0 {
			sentences = append(sentences, situationText.N(key, len(nodes), "who", i18n.List(c.Trace().Names(nodes)), "lock", lock))
		}
	}
	if len(groups["waits"])+len(groups["wakes"])+len(groups["requests"]) == 0 {
		sentences = append(sentences, situationText.T("nobody"))
	}
	return i18n.JoinSentences(sentences...)
}

// narrationLine returns the transcript text of a Say event, which the cursor has just passed. It returns false if the
// text would repeat the situation from the previous line.
func narrationLine(c *trace.Cursor, e *trace.Event) (string, bool) {
	if !c.Trace().Withdrawn(e.N) {
		return Narration(e.Text), true
	}
	return Situation(c), !c.Trace().Withdrawn(e.N - 1)
}
