package scene

import (
	"slices"

	"lockstep/internal/analysis/status"
	"lockstep/internal/i18n"
	"lockstep/trace"
	"lockstep/trace/story"
	"lockstep/trace/view"
)

// vacancy returns the headline for a moment at which no client holds a lock. It names the claim that keeps the lock
// from being free, preferring one that blocks a client.
func (b *builder) vacancy() string {
	var text string
	var minority []string
	for _, c := range b.view.Claims() {
		if !c.First {
			if b.isShortOfMajority(c) {
				minority = append(minority, b.trace.Name(c.Owner))
			}
			continue
		}
		blocked := b.blockedBy(c)
		inProgress := b.isBeingAcquired(c, len(blocked) > 0)
		switch {
		case b.isOrphaned(c):
			return msg.T("headline.own_keys", "owner", b.trace.Name(c.Owner))
		case inProgress && isSequential(c.Name) && !b.hasForeignSibling(c): // only a queue has a line to be first in
			return b.claimSentence("headline.next", c, nil)
		case inProgress:
			return b.claimSentence("headline.pending", c, nil)
		case len(blocked) > 0 && b.statuses[c.Owner].Kind == status.Releasing:
			return b.claimSentence("headline.releasing", c, blocked)
		case len(blocked) > 0:
			return b.claimSentence("headline.blocked", c, blocked)
		default:
			text = b.claimSentence("headline.claimed", c, nil)
		}
	}
	owners := b.namesOf(func(c status.Client) bool { return c.OldMaster != trace.NoNode })
	switch {
	case text != "":
		return text
	case len(minority) > 0:
		return b.sentence("headline.minority", slices.Compact(slices.Sorted(slices.Values(minority))))
	case len(owners) > 0:
		return b.sentence("headline.leftover", owners, "server", b.trace.Name(b.oldMaster()))
	}
	return b.words().T("headline.free")
}

// isBeingAcquired reports whether a granted claim is best described as an acquisition in progress. If it blocks other
// clients, that is so only while its owner can proceed. Otherwise the headline names the clients that it blocks.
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

// isShortOfMajority reports whether a claim that is not granted is an attempt to get a majority of several masters. Keys
// that remain after a release, a failure or a crash do not explain why the lock has no holder.
func (b *builder) isShortOfMajority(c view.Claim) bool {
	return c.Of > 1 && b.statuses[c.Owner].Requests
}

// foreignWait names a client that is first in line but waits for a znode that is no claim, or returns "".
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
		if couldHaveLock := s.Granted || b.view.Owner() == trace.NoNode; couldHaveLock {
			return b.words().T("headline.missing", "who", b.trace.Name(trace.Node(n)), "entry", i18n.QuoteWord(story.ShortName(o.Path)))
		}
	}
	return ""
}

// hasForeignSibling reports whether the queue of a claim has a child that is not sequential, which a recipe may sort first.
func (b *builder) hasForeignSibling(c view.Claim) bool {
	for path := range b.state.ZnodesOn(b.view.Servers().Shown) {
		if path != c.Lock && trace.Parent(path) == c.Lock && !isSequential(path) {
			return true
		}
	}
	return false
}
