package usermove

import (
	"slices"

	"lockstep/internal/analysis/view"
	"lockstep/internal/i18n"
	"lockstep/trace"
	"lockstep/trace/fault"
)

// This file describes the state in which a driven run waits for the user's next move.

// IdleText says that the run in t is idle or, if a client has just arrived and lost the race for the lock, that it could have won. It
// names any fault or failover that has yet to take effect.
func IdleText(t *trace.Trace) string {
	c := t.Cursor()
	c.Seek(t.Len())
	key := "idle"
	if slices.ContainsFunc(view.At(c).Claims(), func(claim view.Claim) bool { return claim.Leased }) {
		key = "idle.lease" // the run stops before that lease could expire
	}
	text := Messages.T(key)
	if loser := arrivalThatLostRace(t); loser != trace.NoNode {
		text = Messages.T("new-client.lost-race", "who", t.Name(loser))
	}
	if master, isDue := DueFailover(t); isDue {
		text = Messages.T("idle.failover", "server", t.Name(master))
	}
	return i18n.JoinSentences(append(PendingDrops(t), text)...)
}

// A drop is a fault that loses the next request of a client, or the next reply to it.
type drop struct {
	kind   fault.Kind
	client trace.Node
}

// PendingDrops returns a sentence for each drop that has lost no message by the end of t.
func PendingDrops(t *trace.Trace) (sentences []string) {
	var pending []drop
	for c := t.Cursor(); c.N() < t.Len(); {
		e, _ := c.Next()
		d := drop{e.Fault, e.Node}
		switch {
		case e.Kind == trace.Fault && d.kind.IsDrop() && !slices.Contains(pending, d):
			pending = append(pending, d)
		case e.Kind == trace.Lost:
			pending = slices.DeleteFunc(pending, func(d drop) bool { return d.matches(e) })
		}
	}
	for _, d := range pending {
		key := "idle.reply"
		if d.kind == fault.DropRequest {
			key = "idle.request"
		}
		sentences = append(sentences, Messages.T(key, "who", t.Name(d.client)))
	}
	return sentences
}

// matches reports whether the lost message of e is one that the drop was waiting for.
func (d drop) matches(e *trace.Event) bool {
	if d.kind == fault.DropRequest {
		return e.Msg.Class == trace.Request && e.Peer == d.client
	}
	return e.Msg.Class == trace.Reply && e.Node == d.client
}
