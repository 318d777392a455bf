package cause

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"lockstep/internal/record/label"
	"lockstep/zk"
)

// This file explains how a client has misread a queue in which the znode of a rival is ahead of its own.

// NamesMislead reports whether the names of two sequential znodes sort differently from their sequence numbers.
func NamesMislead(a, b Znode) bool {
	return (a.Path < b.Path) != (zk.SequenceNumber(a.Path) < zk.SequenceNumber(b.Path))
}

// afterMisordering detects a client that has sorted its own znode before the rival's.
func (a *Acquire) afterMisordering() Cause {
	own, rival, isBehind := a.rivalAhead()
	if !isBehind || a.disregardsOrder(own) {
		return Cause{}
	}
	return a.misordering(own, rival).about(rival).with(own).orUnknown()
}

// disregardsOrder reports whether the client has waited for a znode that its last sort had put after its own. That sort has
// then served another purpose.
func (a *Acquire) disregardsOrder(own Znode) bool {
	order, _ := a.lastOrder()
	return slices.ContainsFunc(a.watches(), func(s Step) bool { return order.index(Znode{Path: s.Path}) > order.index(own) })
}

// misordering finds the sort that has put one znode before another, although its sequence number is higher.
func (a *Acquire) misordering(later, earlier Znode) Cause {
	order, _ := a.lastOrder()
	laterAt, earlierAt := order.index(later), order.index(earlier)
	switch {
	case laterAt < 0, earlierAt < laterAt:
		return Cause{}
	case order.ByName:
		return a.blame(SortedByName, order.Line)
	}
	return a.blame(WrongSortKey, order.Line)
}

func (c Cause) orUnknown() Cause {
	if !c.IsKnown() {
		return Cause{}
	}
	return c
}

// lastOrder returns the latest order, since the last listing, that has one of the client's znodes.
func (a *Acquire) lastOrder() (Order, bool) {
	_, i := a.last(isListing)
	if i < 0 {
		return Order{}, false
	}
	for _, s := range slices.Backward(a.Steps[i:]) {
		for _, order := range slices.Backward(s.Then.Orders) {
			if slices.ContainsFunc(a.Own, order.has) {
				return order, true
			}
		}
	}
	return Order{}, false
}

func (o Order) index(z Znode) int { return slices.Index(o.Names, label.ZnodeName(z.Path)) }

func (o Order) has(z Znode) bool { return o.index(z) >= 0 }

// OfDroppedName explains the failure of an acquire in which by_number has left out the client's own znode.
func OfDroppedName(a Acquire) Cause {
	if a.IsShared { // a reader may be right to sort only the writers
		return a.withMisplacedPrefix()
	}
	return a.withoutOwnName()
}

// withMisplacedPrefix is like withoutOwnName, but only for a name that has the prefix elsewhere than at its start. No lock
// leaves out such a name on purpose.
func (a *Acquire) withMisplacedPrefix() Cause {
	if c := a.withoutOwnName(); strings.Contains(label.ZnodeName(c.Own), c.Value) {
		return c
	}
	return Cause{}
}

// withoutOwnName detects a client whose last listing has its znode, but that has sorted the queue only with a prefix that
// this znode lacks.
func (a *Acquire) withoutOwnName() Cause {
	listing, hasListed := a.LastListing()
	if !hasListed || len(a.Own) != 1 || len(listing.Then.Orders) == 0 {
		return Cause{}
	}
	own, order := a.Own[0], listing.Then.Orders[0]
	hasSortedOwn := func(s Step) bool {
		return slices.ContainsFunc(s.Then.Orders, func(o Order) bool { return o.has(own) })
	}
	isDropped := own.IsSequential() && listing.Lists(own.Path) && !strings.HasPrefix(label.ZnodeName(own.Path), order.Prefix)
	if !isDropped || slices.ContainsFunc(a.Steps, hasSortedOwn) {
		return Cause{}
	}
	c := a.blame(DroppedOwnName, order.Line).with(own)
	c.Value = order.Prefix
	return c
}

// withoutListing detects a client that has not listed the queue since the rival joined it.
func (a *Acquire) withoutListing() Cause {
	own, rival, isBehind := a.rivalAhead()
	if !isBehind {
		return Cause{}
	}
	listing, i := a.last(isListing)
	_, created := a.last(isCreate)
	listsQueue := func(s Step) bool { return isListing(s) && s.Path == zk.Parent(own.Path) }
	looksAtRivals := slices.ContainsFunc(a.Steps, isRead)
	var c Cause
	switch {
	case i < 0 && !looksAtRivals && created >= 0 && len(a.Own) == 1:
		c = a.blame(NoListing, own.Line)
	case i < 0:
	case !slices.ContainsFunc(a.Steps, listsQueue):
		c = a.blame(WrongDirectory, listing.Line)
		c.Value = listing.Path
	case i < created && !listing.Lists(rival.Path):
		c = a.blame(EarlyListing, listing.Line)
	}
	return c.about(rival).with(own).orUnknown()
}

// despiteListing detects a client that has entered although its last listing had the rival's znode.
func (a *Acquire) despiteListing() Cause {
	own, rival, isBehind := a.rivalAhead()
	listing, i := a.last(func(s Step) bool { return isListing(s) && s.Path == zk.Parent(own.Path) })
	if !isBehind || i < 0 || !listing.Lists(rival.Path) {
		return Cause{}
	}
	test := cmp.Or(listing.Then.Test(), listing.Line)
	orders := listing.Then.Orders
	isFirstInReply := listing.Children[0] == own.Path
	isFirstByName := NamesMislead(own, rival) && !a.IsShared
	c := a.blame(WrongTest, test)
	switch {
	case len(orders) > 0 && omits(orders, listing, rival):
		c = a.blame(Overlooked, orders[len(orders)-1].Line)
	case len(orders) > 0, listing.Then.Last == 0: // it has sorted correctly, or the run does not show its code
	case isFirstByName && !isFirstInReply && listing.Then.Ranks:
		c = a.blame(SortedByName, test)
	case isFirstInReply && !a.IsShared && !listing.Then.Ranks:
		c = a.blame(Unsorted, listing.Line)
	}
	return c.about(rival).with(own)
}

// omits reports whether the last of some orders is a part of a listing that lacks a znode.
func omits(orders []Order, listing Step, z Znode) bool {
	last := orders[len(orders)-1]
	isUnlisted := func(name string) bool { return !listing.Lists(path.Join(listing.Path, name)) }
	return !last.has(z) && !slices.ContainsFunc(last.Names, isUnlisted)
}
