package scene

import (
	"slices"

	"lockstep/internal/analysis/servicetraits"
	"lockstep/internal/analysis/status"
	"lockstep/internal/analysis/view"
	"lockstep/internal/i18n"
	"lockstep/trace"
)

// obstacle describes what blocks the waiting clients for longer than a handover takes: an outage, or a claim that its
// owner has left behind. It returns "" if there is no such thing.
func (b *builder) obstacle() string {
	waiters := b.clientNames(func(c *Client) bool {
		return b.obstacles[c.Node].Cause == status.Unserved && !b.statuses[c.Node].ThinksItHolds()
	})
	if len(waiters) > 0 {
		return b.sentence("outlook.outage", waiters, "why", b.outage())
	}
	if !b.hasLock {
		return ""
	}
	for _, o := range b.obstacles {
		switch {
		case o.Cause == status.FormerOwner:
			return b.claimSentence("outlook.former", o.Claim, b.blockedBy(o.Claim))
		case o.Cause == status.LeftBehind && b.statuses[o.Claim.Owner].Kind == status.Failed: // it may still be releasing
			if b.isKeptAliveBy(o.Claim.Owner)(o.Claim) {
				return b.claimSentence("outlook.stopped.session", o.Claim, b.blockedBy(o.Claim))
			}
			return b.claimSentence("outlook.stopped", o.Claim, b.blockedBy(o.Claim))
		case o.Cause == status.LeftBehind:
			return b.claimSentence("outlook.abandoned", o.Claim, b.blockedBy(o.Claim))
		}
	}
	return ""
}

// blockedBy returns the names of the clients whose obstacle is claim c.
func (b *builder) blockedBy(c view.Claim) []string {
	return b.clientNames(func(client *Client) bool {
		return b.obstacles[client.Node].Claim == c && b.obstacles[client.Node].Cause != status.OwnClaim
	})
}

// claimSentence formats a message about a claim and the clients that it blocks.
func (b *builder) claimSentence(key string, c view.Claim, blocked []string) string {
	return b.sentence(key, blocked, "owner", b.trace.Name(c.Owner), "entry", b.claimName(c))
}

// claimName names the znode, key, row or database lock of a claim. A name such as "lock" or "active" does not say
// what it refers to, so only a sequential znode goes by its name alone.
func (b *builder) claimName(c view.Claim) string {
	name := b.Entries[b.entries[b.pathOf(c)]].Name
	hasMembers := func(server trace.Node) bool {
		return b.state.Keys[trace.KeyID{Server: server, Name: c.Name}].Kind.HasMembers()
	}
	switch {
	case isSequential(c.Name):
		return name
	case !b.hasKeys:
		return msg.T("name.znode", "name", i18n.QuoteWord(name))
	case c.Open:
		return msg.T("name.open")
	case slices.ContainsFunc(view.Masters(b.state), hasMembers):
		return msg.T("name.member", "name", name)
	case servicetraits.Of(b.trace).Rows:
		return msg.T("name.row", "name", name)
	}
	return msg.T("name.key", "name", name)
}

// outage describes why the servers cannot grant a lock, or returns "" if they can.
func (b *builder) outage() string {
	outage := status.OutageAt(b.trace, b.view)
	if outage.Kind == "" {
		return ""
	}
	return b.words().T("outage."+outage.Kind, "who", outage.Server)
}
