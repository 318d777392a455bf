package scene

import (
	"slices"

	"lockstep/internal/i18n"
	"lockstep/trace"
	"lockstep/trace/view"
)

// obstacle describes what blocks the waiting clients, if that is something other than a holder that can still release
// the lock. Otherwise it returns "".
func (b *builder) obstacle() string {
	waiters := b.clientNames(func(c *Client) bool {
		p := b.state.Procs[c.Node]
		sleeping := p.Phase == trace.Running && p.WaitOn == ""
		return c.State == Waiting && !sleeping
	})
	if len(waiters) == 0 {
		return ""
	}
	if outage := b.outage(); outage != "" {
		return clientSentence("outlook.outage", waiters, "why", outage)
	}
	for _, claim := range b.view.Claims() {
		if !claim.First || !b.abandoned(claim) {
			continue
		}
		blocked := b.clientNames(func(c *Client) bool {
			return c.State == Waiting && slices.ContainsFunc(b.view.BlockingClaims(c.Node), func(other view.Claim) bool {
				return other.Name == claim.Name && other.Owner == claim.Owner
			})
		})
		if len(blocked) > 0 {
			return clientSentence("outlook.abandoned", blocked, "owner", b.trace.Name(claim.Owner), "entry", b.Entries[b.entries[claim.Name]].Name)
		}
	}
	return ""
}

// abandoned reports whether the owner of a claim has stopped using the lock without removing the claim. The headline
// already reports the claim of a crashed owner.
func (b *builder) abandoned(c view.Claim) bool {
	p := b.state.Procs[c.Owner]
	if !b.hasLock || p.Life == trace.Crashed || p.Phase == trace.NotStarted {
		return false
	}
	return c.Former || !p.IsHolder() && (p.Phase == trace.Idle || p.Phase == trace.Done || p.Phase == trace.Failed)
}

// outage describes why the servers cannot grant a lock, or returns "" if they can.
func (b *builder) outage() string {
	servers := b.view.Servers()
	granting := servers.Nodes
	if b.hasKeys {
		granting = view.Masters(b.state)
	}
	var down []string
	for _, n := range granting {
		if b.state.Procs[n].Life != trace.Alive {
			down = append(down, b.trace.Name(n))
		}
	}
	switch {
	case len(down) > 0 && 2*len(down) >= len(granting):
		return msg.N("outage.down", len(down), "who", i18n.List(down))
	case !b.hasKeys && servers.RolesKnown() && !servers.ExpiresSessions(b.state):
		return msg.T("outage.leaderless")
	}
	return ""
}
