package scene

import (
	"cmp"
	"slices"

	"lockstep/internal/analysis/status"
	"lockstep/internal/analysis/story"
	"lockstep/internal/analysis/view"
	"lockstep/internal/i18n"
	"lockstep/trace"
	"lockstep/zk"
)

// vacancy returns the headline for a moment at which no client holds a lock. It explains why the lock is not simply free.
func (b *builder) vacancy() string {
	return cmp.Or(b.grantedClaim(), b.partialClaims(), b.keysOnOldMaster(), b.words().T("headline.free"))
}

// grantedClaim describes a claim that the servers have granted, or returns "". It prefers one that matters to a client: its owner
// is about to enter, or others wait for it.
func (b *builder) grantedClaim() (text string) {
	for _, c := range b.view.Claims() {
		if !c.First {
			continue
		}
		blocked := b.blockedBy(c)
		inProgress := b.isBeingAcquired(c, len(blocked) > 0)
		switch {
		case b.isOrphaned(c):
			return msg.T("headline.own_keys", "owner", b.trace.Name(c.Owner))
		case inProgress && b.isInQueue(c):
			return b.claimSentence("headline.next", c, nil)
		case inProgress:
			return b.claimSentence("headline.pending", c, nil)
		case len(blocked) > 0 && b.statuses[c.Owner].Kind == status.Releasing:
			return b.claimSentence("headline.releasing", c, blocked)
		case len(blocked) > 0:
			return b.claimSentence("headline.blocked", c, blocked)
		}
		text = b.claimSentence("headline.claimed", c, nil)
	}
	return text
}

// isInQueue reports whether a claim is a sequential znode among others of its kind, so that it can be called first in line.
func (b *builder) isInQueue(c view.Claim) bool {
	return isSequential(c.Name) && !b.hasForeignSibling(c)
}

// isCollectingKeys reports whether the owner of a claim is trying to get a majority of several masters. That is not so for keys that
// remain after a release, a failure or a crash.
func (b *builder) isCollectingKeys(c view.Claim) bool {
	return c.Of > 1 && b.statuses[c.Owner].Requests
}

// partialClaims names the clients that are collecting keys and have only a minority so far, or returns "".
func (b *builder) partialClaims() string {
	var owners []string
	for _, c := range b.view.Claims() {
		if !c.First && b.isCollectingKeys(c) {
			owners = append(owners, b.trace.Name(c.Owner))
		}
	}
	if owners == nil {
		return ""
	}
	slices.Sort(owners)
	return b.sentence("headline.minority", slices.Compact(owners))
}

// keysOnOldMaster names the clients whose keys remain only on a master that has been replaced, or returns "".
func (b *builder) keysOnOldMaster() string {
	owners := b.namesOf(func(c status.Client) bool { return c.OldMaster != trace.NoNode })
	if len(owners) == 0 {
		return ""
	}
	return b.sentence("headline.leftover", owners, "server", b.trace.Name(b.oldMaster()))
}

// isBeingAcquired reports whether the headline should say that the owner of a granted claim is about to enter. It should not if
// the owner is stuck while others wait, because their wait is then the news.
func (b *builder) isBeingAcquired(c view.Claim, blocksOthers bool) bool {
	owner := b.statuses[c.Owner]
	if !owner.Requests || b.isLeftOver(c) {
		return false
	}
	isActive := owner.Kind == status.Acquiring || owner.Kind == status.Waking
	proceeds := isActive && owner.Condition == status.Healthy
	return proceeds || !blocksOthers
}

// isLeftOver reports whether a claim remains from an earlier session or an earlier attempt of its owner.
func (b *builder) isLeftOver(c view.Claim) bool {
	if c.Former || b.predatesPhase(c.Name, c.Owner) {
		return true
	}
	latest := b.view.ClaimOf(c.Owner)
	return latest.Lock == c.Lock && latest.Name != c.Name
}

// foreignWait names a client that is first in line but waits for a znode that no client owns, or returns "".
func (b *builder) foreignWait() string {
	for _, n := range b.clients {
		if b.waitsForForeignZnode(n) {
			return b.words().T("headline.foreign", "who", b.trace.Name(n), "entry", i18n.QuoteWord(story.ShortName(b.obstacles[n].Path)))
		}
	}
	return ""
}

func (b *builder) waitsForForeignZnode(n trace.Node) bool {
	return b.statuses[n].Requests && b.statuses[n].Granted && b.obstacles[n].Cause == status.UnownedZnode
}

// missedWakeup names a client that could have the lock but watches a missing znode, or returns "".
func (b *builder) missedWakeup() string {
	if slices.ContainsFunc(b.statuses, func(c status.Client) bool { return c.Kind == status.Releasing }) {
		return "" // the release may create the znode
	}
	for n, o := range b.obstacles {
		s := b.statuses[n]
		if o.Cause != status.MissingZnode || !s.Requests {
			continue
		}
		isItsTurn := s.Granted || b.view.Owner() == trace.NoNode
		if isItsTurn {
			return b.words().T("headline.missing", "who", b.trace.Name(trace.Node(n)), "entry", i18n.QuoteWord(story.ShortName(o.Path)))
		}
	}
	return ""
}

// hasForeignSibling reports whether the queue of a claim has a child that is not sequential, which a recipe may sort first.
func (b *builder) hasForeignSibling(c view.Claim) bool {
	for path := range b.state.ZnodesOn(b.view.Servers().Shown) {
		if path != c.Lock && zk.Parent(path) == c.Lock && !isSequential(path) {
			return true
		}
	}
	return false
}
