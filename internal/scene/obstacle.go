package scene

import (
	"slices"

	"lockstep/internal/service/traits"
	"lockstep/internal/status"
	"lockstep/trace"
	"lockstep/trace/view"
)

// obstacle describes what blocks the waiting clients for longer than a handover takes: an outage, or a claim that its
// owner has left behind. It returns "" if there is no such thing.
func (b *builder) obstacle() string {
	waiters := b.clientNames(func(c *Client) bool {
		s := b.statuses[c.Node]
		sleeps := b.state.Procs[c.Node].WaitOn == "" && b.state.Procs[c.Node].Phase == trace.Running
		return !s.Believes() && s.Kind != status.Waking && (s.Requests || s.Blocked && !sleeps)
	})
	if len(waiters) == 0 {
		return ""
	}
	if outage := b.outage(); outage != "" {
		return clientSentence("outlook.outage", waiters, "why", outage)
	}
	for _, c := range b.view.Claims() {
		if !c.First || !b.abandoned(c) {
			continue
		}
		key := "outlook.abandoned"
		if c.Former {
			key = "outlook.former"
		}
		if blocked := b.blockedBy(c); len(blocked) > 0 {
			return b.claimSentence(key, c, blocked)
		}
	}
	return ""
}

// abandoned reports whether the owner of a claim has stopped using the lock without removing the claim. The headline
// already reports the claim of a crashed owner.
func (b *builder) abandoned(c view.Claim) bool {
	kind := b.statuses[c.Owner].Kind
	if !b.hasLock || kind == status.Crashed {
		return false
	}
	return c.Former || kind == status.Idle || kind == status.Done || kind == status.Failed
}

// blockedBy returns the names of the clients that cannot acquire a lock while claim c, which grants it, exists. They
// include those that are further back in its queue.
func (b *builder) blockedBy(c view.Claim) []string {
	lock := b.trace.LockOf(c.Lock)
	return b.clientNames(func(client *Client) bool {
		n, s := client.Node, b.statuses[client.Node]
		if s.Condition == status.Expired { // it has lost its place, although it does not know that yet
			return false
		}
		heldUp := s.Requests && !s.Granted && (s.Blocked || b.view.ClaimOf(n) != nil) // a mere request might succeed
		if heldUp && n != c.Owner && b.state.Procs[n].Part.Lock == lock && b.trace.Places[lock] == 1 {
			return true
		}
		return s.Kind == status.Waiting && slices.ContainsFunc(b.view.BlockingClaims(n), func(other view.Claim) bool { return other.Lock == c.Lock })
	})
}

// claimSentence formats a message about a claim and the clients that it blocks.
func (b *builder) claimSentence(key string, c view.Claim, blocked []string) string {
	return clientSentence(key, blocked, "owner", b.trace.Name(c.Owner), "entry", b.claimName(c))
}

// claimName names the znode, key, row or database lock of a claim. A name such as "lock" or "active" does not say
// what it refers to, so only a sequential znode goes by its name alone.
func (b *builder) claimName(c view.Claim) string {
	name := b.Entries[b.entries[c.Name]].Name
	switch {
	case isSequential(c.Name):
		return name
	case !b.hasKeys:
		return msg.T("name.znode", "name", name)
	case c.Open:
		return msg.T("name.open")
	case traits.Of(b.trace).Rows:
		return msg.T("name.row", "name", name)
	}
	return msg.T("name.key", "name", name)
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
	majorityDown := len(down) > 0 && 2*len(down) >= len(granting)
	switch {
	case majorityDown && len(granting) > 1:
		return msg.T("outage.quorum")
	case majorityDown:
		return msg.T("outage.down", "who", down[0])
	case !b.hasKeys && servers.RolesKnown() && !servers.ExpiresSessions(b.state):
		return msg.T("outage.leaderless")
	}
	return ""
}
