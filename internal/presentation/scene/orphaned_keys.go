package scene

import (
	"slices"

	"lockstep/internal/analysis/view"
	"lockstep/trace"
)

// isOrphaned reports whether a majority of the masters have keys from an attempt that their owner has abandoned for another.
func (b *builder) isOrphaned(c view.Claim) bool {
	if b.isPastIndex() {
		return false
	}
	owner := b.statuses[c.Owner]
	hasMajority := c.Of > 1 && c.First
	isStillTrying := owner.Requests && !owner.ThinksItHolds()
	if !hasMajority || !isStillTrying {
		return false
	}
	old := 0
	for _, server := range b.mastersWithLiveKey(c) {
		if b.hasAbandonedKey(c, server) {
			old++
		}
	}
	return 2*old > c.Of
}

// hasAbandonedKey reports whether the owner of a claim has been refused by a server, or has begun to wait, since it set its key there.
func (b *builder) hasAbandonedKey(c view.Claim, server trace.Node) bool {
	end := b.cursor.N()
	for _, x := range slices.Backward(b.exchanges.all) {
		hasReachedServer := x.server == server && x.arrived < end
		switch {
		case !x.isFor(c), !hasReachedServer:
		case x.isRefused():
			return true
		case x.modifies:
			return slices.ContainsFunc(b.history.waits[c.Owner], func(n int) bool { return x.arrived < n && n < end })
		}
	}
	return false
}

// isFor reports whether the owner of a claim sends the command for the claim's key.
func (x *exchange) isFor(c view.Claim) bool { return x.client == c.Owner && x.request.Path == c.Name }

func (x *exchange) isRefused() bool { return x.reply.Err == trace.Taken }

// refusedRetries returns the refusals that a client gets from its own abandoned keys, for each such client. They come from its
// latest complete attempt, whose other results may be out of date. The calls omit other retries, because the holder explains them.
func (b *builder) refusedRetries(since int) (groups [][]*exchange) {
	isNotRefused := func(x *exchange) bool { return !x.isRefused() }
	isUnderway := func(x *exchange) bool { return min(x.ended, x.lost) >= b.cursor.N() }
	for _, c := range b.view.Claims() {
		if !b.isOrphaned(c) {
			continue
		}
		isOther := func(x *exchange) bool { return !x.isFor(c) }
		own := groupByCommand(slices.DeleteFunc(slices.Clone(b.exchanges.all), isOther), since)
		for _, group := range slices.Backward(own) {
			releases := group[0].request.Op != own[0][0].request.Op // the client's first command was an acquisition
			if releases || slices.ContainsFunc(group, isUnderway) {
				continue
			}
			if refused := slices.DeleteFunc(group, isNotRefused); len(refused) > 0 {
				groups = append(groups, refused)
			}
			break
		}
	}
	return groups
}
