package scene

import (
	"slices"

	"lockstep/internal/analysis/fact"
	"lockstep/internal/analysis/status"
	"lockstep/internal/analysis/view"
	"lockstep/internal/i18n"
	"lockstep/trace"
)

// A remark says why an entry is not the ordinary claim that it seems to be.
type remark struct{ long, short string }

// Contents describes what the entry stores, after a remark such as "left behind". It returns "" if there is nothing to say.
// It also returns a shorter form.
func (e Entry) Contents() (long, short string) {
	long, short = e.stored()
	if e.remark.long == "" {
		return long, short
	}
	return i18n.JoinClauses(e.remark.long, long), e.remark.short
}

// Verb returns the last part of the message key for an edge to the entry. That is the edge's kind, except that a znode which
// is not ephemeral has no owner, so a client only "claims" it.
func (e *Entry) Verb(kind EdgeKind) string {
	if kind == Owns && e.unowned {
		return "claims"
	}
	return string(kind)
}

// IsMereWatch reports whether an edge is a watch of a client that holds the lock or has given up, or of a run without a lock.
func (s *Scene) IsMereWatch(e Edge) bool { return e.Kind == Watches && s.Clients[e.Client].wantsNoLock }

// qualifyClaims marks the claims that are left behind or no longer valid, and removes the edges that would overstate a
// client's relation to an entry. The entries must already have their positions, which depend on those edges.
func (b *builder) qualifyClaims() {
	for _, c := range b.view.Claims() {
		e := &b.Entries[b.entries[b.pathOf(c)]]
		owner := b.statuses[c.Owner]
		switch {
		case status.IsAborted(b.state, c):
			b.markAborted(e, c)
		case c.Of > 1 && owner.IsStale():
			b.markInvalid(e, c)
		case b.isOrphaned(c):
			e.Label = msg.T("entry.orphaned", "has", c.Has, "of", c.Of)
			e.Brief = msg.T("entry.orphaned.short")
		case b.isCollectingKeys(c) && 2*c.Has <= c.Of:
			e.Timer = nil // it would read as the validity time of a lock
		case e.IsZnode() && b.hasGivenUp(c.Owner) && status.CauseOf(c, owner) == status.LeftBehind:
			e.remark = remark{msg.T("entry.abandoned"), msg.T("entry.abandoned")}
		}
	}
	for _, edge := range b.Edges {
		if edge.Kind == Owns && b.isOfOldSession(edge) {
			who := b.Clients[edge.Client].Name
			b.Entries[edge.Entry].remark = remark{msg.T("entry.former", "who", who), msg.T("entry.former.short")}
		}
	}
	b.Edges = slices.DeleteFunc(b.Edges, b.overstates)
}

// overstates reports whether an edge joins a client to an entry that it has created, but neither owns nor claims.
func (b *builder) overstates(edge Edge) bool {
	if edge.Kind != Owns {
		return false
	}
	e := &b.Entries[edge.Entry]
	isPlainData := e.unowned && !b.canHoldLock(b.Clients[edge.Client].Node)
	return isPlainData || e.Missing || b.isOfOldSession(edge)
}

// isOfOldSession reports whether an edge leads to an ephemeral znode of a session that its client has replaced.
func (b *builder) isOfOldSession(edge Edge) bool {
	session := b.znode(b.Entries[edge.Entry].Path).Owner
	return session != 0 && session != b.state.Procs[b.Clients[edge.Client].Node].Session
}

// markAborted shows that a row or database lock has ended with the database's crash.
func (b *builder) markAborted(e *Entry, c view.Claim) {
	e.Missing = true
	e.Grants = false
	e.Brief = ""
	e.Label = msg.T("entry.freed")
	if b.isUncommittedRow(c) {
		e.Label = msg.T("entry.aborted")
	}
}

// markInvalid replaces the timer of a holder's keys if too few of them are left. It would read as the lock's validity time.
func (b *builder) markInvalid(e *Entry, c view.Claim) {
	live := len(b.mastersWithLiveKey(c))
	if 2*live > c.Of {
		return
	}
	e.Timer = nil
	e.Grants = false
	e.Label = msg.T("entry.invalid", "has", live, "of", c.Of)
	e.Brief = msg.T("entry.invalid.short", "has", live, "of", c.Of)
}

// mastersWithLiveKey returns the masters on which the owner of a claim has a key that has not expired.
func (b *builder) mastersWithLiveKey(c view.Claim) (masters []trace.Node) {
	for _, server := range view.Masters(b.state) {
		key, ok := b.state.Keys[trace.KeyID{Server: server, Name: c.Name}]
		if ok && !b.isOverdue(key) && slices.Contains(b.trace.Owners(key), c.Owner) {
			masters = append(masters, server)
		}
	}
	return masters
}

// isOverdue reports whether a key has expired, although its server has yet to remove it.
func (b *builder) isOverdue(key trace.Key) bool { return key.Expires <= b.state.At }

// nameDeleter names on e the client that deletes a znode in event n, if another client's session owns it.
func (b *builder) nameDeleter(e *Entry, n int, z trace.Znode) {
	request := fact.Origin(b.cursor, b.cursor.At(n))
	owner := b.state.Client(z.Owner)
	isRequested := request.Kind == trace.Recv && request.Msg.Class == trace.Request && request.Msg.Op == trace.Delete
	if !isRequested || z.Owner == 0 || owner == trace.NoNode || owner == request.Peer {
		return
	}
	e.markDeletedBy(b.trace.Name(request.Peer), b.trace.Name(owner))
}

// markDeletedBy labels an entry that one client has deleted, although another owned it.
func (e *Entry) markDeletedBy(deleter, owner string) {
	e.Label = msg.T("entry.deleted")
	e.remark = remark{msg.T("entry.deleted_by", "owner", owner, "who", deleter), msg.T("entry.owner", "owner", owner)}
	e.Brief = msg.T("entry.deleted_by.short", "who", deleter)
}
