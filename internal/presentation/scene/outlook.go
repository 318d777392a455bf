package scene

import (
	"cmp"
	"slices"

	"lockstep/internal/analysis/status"
	"lockstep/internal/analysis/story"
	"lockstep/internal/analysis/view"
	"lockstep/internal/i18n"
	"lockstep/trace"
)

// outlook returns a sentence about the waiters: who is waking, what keeps them waiting, or who will wake next.
func (b *builder) outlook(above headline) string {
	if slices.ContainsFunc(b.statuses, func(c status.Client) bool { return c.Kind == status.Waking }) {
		if slices.ContainsFunc(b.inFlight, b.isSuperseded) {
			return "" // it would read as the effect of the latest write
		}
		return clientSentence("outlook.notified", b.namesOf(func(c status.Client) bool { return c.HasWakeup }))
	}
	if text := cmp.Or(above.outlook, b.oldMasterUsers(), b.stalled()); text != "" {
		return text
	}
	if above.obstacle {
		return "" // the headline has said it
	}
	if text := b.obstacle(); text != "" {
		return text
	}
	return b.nextToWake(above)
}

// nextToWake names the clients that the next release will notify or, after an alarm, those that are waiting. It returns ""
// if the next wakeup cannot be predicted, or if the headline already names those clients.
func (b *builder) nextToWake(above headline) string {
	next := b.clientNames(func(c *Client) bool { return c.Next })
	isFirstButAsleep := func(c Client) bool { return !b.Alarm && c.State == Waiting && b.view.HasLock(c.Node) }
	switch {
	case len(next) == 0, slices.ContainsFunc(b.Clients, isFirstButAsleep):
		return ""
	case b.Alarm: // the holder may never release the lock
		waiting := b.clientNames(func(c *Client) bool { return c.Next || b.statuses[c.Node].Blocked })
		if slices.Equal(waiting, above.ring) {
			return ""
		}
		return clientSentence("outlook.waiting", waiting)
	case !b.hasOneHolder():
		return ""
	}
	if text := b.wakeupByExpiry(); text != "" {
		return text
	}
	if b.anotherWakesFirst() {
		return ""
	}
	return clientSentence("outlook.next", next)
}

// hasOneHolder reports whether only one claim is granted, and its owner has finished acquiring. Otherwise the next
// wakeup depends on which client acts first.
func (b *builder) hasOneHolder() bool {
	granted := slices.DeleteFunc(slices.Clone(b.view.Claims()), func(c view.Claim) bool { return !c.First })
	return len(granted) == 1 && !b.statuses[granted[0].Owner].Requests
}

var stallKeys = map[status.Condition]string{
	status.Paused:       "outlook.paused",
	status.Expired:      "outlook.expired",
	status.CutOff:       "outlook.partitioned",
	status.Disconnected: "outlook.disconnected",
}

// stalled says why a client whose turn it is does not acquire or release a lock that nobody holds. It returns "" if
// there is no such client, or if the cause is an outage or is in the headline.
func (b *builder) stalled() string {
	isVacant := b.hasLock && !b.hasBeliever()
	if !isVacant || b.Alarm || b.outage() != "" {
		return ""
	}
	free := !slices.ContainsFunc(b.view.Claims(), func(c view.Claim) bool { return c.First })
	var first stall // one sentence gives one reason, so it names only the clients that share the first
	names := b.clientNames(func(c *Client) bool {
		if !b.hasTurn(c.Node, free) {
			return false
		}
		reason := b.stallOf(c.Node)
		first = cmp.Or(first, reason)
		return reason != stall{} && reason == first
	})
	if len(names) == 0 {
		return ""
	}
	return clientSentence(first.key, names, "entry", i18n.QuoteWord(first.entry))
}

// hasTurn reports whether the lock depends on client n's next move: it requests a lock that is free, or it has the
// granted claim and is acquiring or releasing.
func (b *builder) hasTurn(n trace.Node, lockIsFree bool) bool {
	s := b.statuses[n]
	switch {
	case s.Kind == status.Crashed:
		return false
	case s.Requests && lockIsFree:
		return true
	}
	return s.Granted && status.CauseOf(*b.view.ClaimOf(n), s) == status.Preceded
}

// A stall is a reason why a client does not proceed: a message key, and the znode that the message names, if any.
type stall struct{ key, entry string }

// stallOf returns the reason why client n does not proceed, or the zero stall if the outlook has none to give.
func (b *builder) stallOf(n trace.Node) stall {
	s, w := b.statuses[n], b.view.Wait(n)
	awaitsWatch := s.Kind == status.Waiting && w.Way != view.WatchFired && view.IsZnode(w.On)
	switch {
	case s.Condition != status.Healthy:
		return stall{key: stallKeys[s.Condition]}
	case w.Claim.First, b.waitsForForeignZnode(n): // the headline names that znode
	case awaitsWatch:
		return stall{"outlook.watching", story.ShortName(w.On)}
	}
	return stall{}
}

// oldMaster returns a running master that the sentinels no longer name and that has a client's key, or NoNode.
func (b *builder) oldMaster() trace.Node {
	server := trace.NoNode
	for _, c := range b.statuses {
		server = max(server, c.OldMaster)
	}
	return server
}

// oldMasterUsers names the holders and contenders that still send their requests to the old master, or returns "".
func (b *builder) oldMasterUsers() string {
	server := b.oldMaster()
	if server == trace.NoNode {
		return ""
	}
	names := b.clientNames(func(c *Client) bool {
		s := b.statuses[c.Node]
		usesLock := s.Requests || s.ThinksItHolds()
		return usesLock && slices.Contains(b.serversUsedBy(c.Node), server)
	})
	if len(names) == 0 {
		return ""
	}
	return clientSentence("outlook.split", names, "server", b.trace.Name(server))
}
