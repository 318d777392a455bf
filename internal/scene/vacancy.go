package scene

import (
	"cmp"
	"slices"

	"lockstep/internal/status"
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
		owner, blocked := b.statuses[c.Owner], b.blockedBy(c)
		proceeds := owner.Condition == status.Healthy && (owner.Kind == status.Acquiring || owner.Kind == status.Waking)
		latest := b.view.ClaimOf(c.Owner)
		isLeftOver := c.Former || latest.Lock == c.Lock && latest.Name != c.Name // from an earlier attempt
		inProgress := owner.Requests && !isLeftOver && (proceeds || len(blocked) == 0)
		switch {
		case inProgress && isSequential(c.Name):
			return b.claimSentence("headline.next", c, nil)
		case inProgress:
			return b.claimSentence("headline.pending", c, nil)
		case len(blocked) > 0 && owner.Kind == status.Releasing:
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
		return clientSentence("headline.minority", slices.Compact(slices.Sorted(slices.Values(minority))))
	case len(owners) > 0:
		return clientSentence("headline.leftover", owners, "server", b.trace.Name(b.oldMaster()))
	}
	return msg.T("headline.free")
}

// isShortOfMajority reports whether a claim that is not granted is an attempt to get a majority of several masters. Keys
// that remain after a release, a failure or a crash do not explain why the lock has no holder.
func (b *builder) isShortOfMajority(c view.Claim) bool {
	return c.Of > 1 && b.statuses[c.Owner].Requests
}

// missedWakeup names a client that could have the lock but watches a missing znode, or returns "".
func (b *builder) missedWakeup() string {
	if slices.ContainsFunc(b.statuses, func(c status.Client) bool { return c.Kind == status.Releasing }) {
		return "" // the release may create the znode
	}
	for n, o := range b.obstacles {
		if s := b.statuses[n]; o.Cause == status.MissingZnode && s.Requests && (s.Granted || b.view.Owner() == trace.NoNode) {
			return msg.T("headline.missing", "who", b.trace.Name(trace.Node(n)), "entry", story.ShortName(o.Path))
		}
	}
	return ""
}

var stallKeys = map[status.Condition]string{status.Paused: "outlook.paused", status.Expired: "outlook.expired",
	status.CutOff: "outlook.partitioned", status.Disconnected: "outlook.disconnected"}

// stalled says why a client whose turn it is does not acquire or release a lock that nobody holds. It returns "" if
// there is no such client, or if the cause is an outage or is in the headline.
func (b *builder) stalled() string {
	held := slices.ContainsFunc(b.statuses, status.Client.Believes)
	if held || !b.hasLock || b.Alarm || b.outage() != "" {
		return ""
	}
	free := !slices.ContainsFunc(b.view.Claims(), func(c view.Claim) bool { return c.First })
	var first stall
	names := b.clientNames(func(c *Client) bool {
		s := b.statuses[c.Node]
		hasTurn := s.Requests && free || s.Granted && status.CauseOf(*b.view.ClaimOf(c.Node), s) == status.Preceded
		if !hasTurn || s.Kind == status.Crashed {
			return false
		}
		reason := b.stallOf(c.Node)
		first = cmp.Or(first, reason)
		return reason != stall{} && reason == first
	})
	if len(names) == 0 {
		return ""
	}
	return clientSentence(first.key, names, "entry", first.entry)
}

// A stall is a reason why a client does not proceed: a message key, and the znode that the message names, if any.
type stall struct{ key, entry string }

func (b *builder) stallOf(n trace.Node) stall {
	switch s, w := b.statuses[n], b.view.Wait(n); {
	case s.Condition != status.Healthy:
		return stall{key: stallKeys[s.Condition]}
	case w.Claim.First: // the headline names that claim
	case s.Kind == status.Waiting && w.Way != view.WatchFired && view.IsZnode(w.On):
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
		return (s.Requests || s.Believes()) && slices.Contains(b.serversUsedBy(c.Node), server)
	})
	if len(names) == 0 {
		return ""
	}
	return clientSentence("outlook.split", names, "server", b.trace.Name(server))
}
