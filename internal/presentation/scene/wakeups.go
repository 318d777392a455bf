package scene

import (
	"slices"

	"lockstep/internal/i18n"
	"lockstep/trace"
)

// wakeupByExpiry names the few clients that watch the first entry to expire. It returns "" if that entry is the holder's, or if no
// watched entry is expiring. The sentence is conditional, because a silent client may still return.
func (b *builder) wakeupByExpiry() string {
	var first *Entry
	watchers := map[*Entry][]string{}
	for _, edge := range b.Edges {
		e, c := &b.Entries[edge.Entry], &b.Clients[edge.Client]
		// The end of a lease notifies no client.
		expiresWithSession := e.Timer != nil && !e.key
		// A watch that remains from an earlier wait wakes no client.
		waitsForEntry := edge.Kind == Watches && b.state.Procs[c.Node].WaitOn == e.Path
		if !waitsForEntry || !expiresWithSession || !b.canWake(c) {
			continue
		}
		watchers[e] = append(watchers[e], c.Name)
		if first == nil || b.deadlineOf(e) < b.deadlineOf(first) {
			first = e
		}
	}
	if first == nil || first.Grants || len(watchers[first]) > maxNamedClients {
		return ""
	}
	return clientSentence("outlook.expiry", watchers[first], "entry", i18n.QuoteWord(first.Name))
}

func (b *builder) deadlineOf(e *Entry) trace.Time {
	return b.state.Sessions[b.znode(e.Path).Owner].Deadline
}

// anotherWakesFirst reports whether the run contradicts the prediction that the next release wakes the clients marked Next. For
// example, a waiter may be about to give up, and so wake its successor. The state cannot show that, so this looks at the next
// notification in the trace. The search ends at the next fault, which the picture must not anticipate.
func (b *builder) anotherWakesFirst() bool {
	isOtherWaiter := func(c Client) bool { return c.State == Waiting && !c.Next }
	if !slices.ContainsFunc(b.Clients, isOtherWaiter) {
		return false
	}
	end := min(b.cursor.N()+maxLookBackEvents, b.trace.Len())
	for n := b.cursor.N(); n < end; n++ {
		e := b.cursor.At(n)
		if e.Kind == trace.Fault {
			break
		}
		if e.Kind != trace.Send || e.Msg.Class != trace.Notice {
			continue
		}
		if column, ok := b.column[e.Peer]; ok && b.canWake(&b.Clients[column]) {
			return !b.Clients[column].Next
		}
	}
	return false
}
