package sweep

import (
	"slices"
	"strings"

	"lockstep/internal/analysis/fact"
	"lockstep/trace"
)

const (
	nodeExists = "NodeExists"
	noNode     = "NoNode"
)

// znodeRules cover ZooKeeper's replies, watches and notifications.
var znodeRules = factRules{
	fact.CreatesSequential: {answered("", trace.Create), isSequential, createdZnodes},
	fact.CreatesZnode:      {answered("", trace.Create), createdZnodes},
	fact.IgnoresNameTaken:  {answered(nodeExists, trace.Create), askedForPath, acquiresNext},
	fact.NameTaken:         {answered(nodeExists, trace.Create), askedForPath, not(otherIsSelf), otherMadeZnode},
	fact.LosesRace:         {answered(nodeExists, trace.Create), askedForPath, not(otherIsSelf), otherMadeZnode, hasDone(wakes)},
	fact.OwnNameTaken:      {answered(nodeExists, trace.Create), askedForPath, func(c *evidence) bool { return c.served().Creator == c.who }},
	fact.FormerNameTaken:   {answered(nodeExists, trace.Create), askedForPath, func(c *evidence) bool { return c.isFormer(c.served()) }},
	fact.NumberTaken:       {answered(nodeExists, trace.Create), isSequential},
	fact.CounterExhausted:  {answered(nodeExists, trace.Create), isSequential, func(c *evidence) bool { return strings.Contains(c.Own, "214748364") }},
	fact.LateReply:         {answered(""), isReceived, askedEarlier},
	fact.WriteConfirmed:    {answered(""), quotesRequest},
	fact.DeleteConfirmed:   {answered("", trace.Delete), askedForPath},
	fact.DeleteFindsNoNode: {answered(noNode, trace.Delete), askedForPath},
	fact.CommitsMulti:      {answered("", trace.Multi), quotesRequest},
	fact.MultiFails:        {asked(trace.Multi), isRejected, quotesError},
	fact.BadVersion:        {answered("BadVersion"), askedForPath, quotesError},
	fact.RequestFails:      {asked(), isRejected, quotesError},
	fact.WritesData:        {setsData},
	fact.UpdatesZnode:      {setsData},
	fact.ReadsData:         {answered("", trace.Get), askedForPath, func(c *evidence) bool { return strings.Contains(c.Text, c.x.reply.Text) }},
	fact.ReadsZnode:        {answered("", trace.Get), askedForPath},
	fact.WatchRegistered:   {answered("", trace.Exists, trace.Get), askedForPath, askedToWatch},
	fact.FindsZnode:        {answered("", trace.Exists), askedForPath, askedPeer, existedWhenServed},
	fact.ReadsStaleZnode:   {answered("", trace.Exists), askedForPath, askedPeer, not(exists)},
	fact.FindsNoZnode:      {answered(noNode, trace.Exists, trace.Get), askedForPath},
	fact.WatchesMissing:    {answered(noNode, trace.Exists), askedForPath, askedToWatch},
	fact.DeletedUnwatched:  {answered(noNode, trace.Exists, trace.Get), askedForPath, wasDeleted},

	fact.ListsChildren:   {lists, quotesChildren},
	fact.NotQueued:       {lists, not(isListed)},
	fact.LostPlace:       {lists, not(isListed), hasDone(losesZnode)},
	fact.UsesFormerZnode: {lists, func(c *evidence) bool { return c.isFormer(c.after(c.x.replied).copyOf(c.x.server, c.Own)) }},
	fact.FindsOwnZnode:   {lists, listsOwn, createWasUnanswered},
	fact.IsFirst:         {lists, listsOwn, func(c *evidence) bool { return len(c.ahead(c.Own)) == 0 }},
	fact.FindsNoneAhead:  {lists, hasListedZnode(func(ahead int) bool { return ahead == 0 })},
	fact.IsNotFirst:      {lists, hasListedZnode(func(ahead int) bool { return ahead > 0 })},
	fact.IsBehind:        {lists, listsOwn, namesThoseAhead},

	fact.WatchesPredecessor: {awaitsZnode, otherOwnsZnode, isOnlyWatcher, isPredecessor},
	fact.WatchesWriter:      {awaitsZnode, otherOwnsZnode, isOnlyWatcher, isPredecessor, requestsShare, ofOther(not(requestsShare))},
	fact.WatchesAlone:       {awaitsZnode, otherOwnsZnode, isOnlyWatcher},
	fact.WatchesFirst:       {awaitsZnode, remains, watches(false)},
	fact.WatchesWithOthers:  {awaitsZnode, remains, watches(false), countsWatchers(false)},
	fact.WatchesPersistent:  {awaitsZnode, otherOwnsZnode, func(c *evidence) bool { return c.end.znode(c.Path).Mode == trace.PersistentZnode }},
	fact.WatchesData:        {awaitsZnode, remains, watches(false)},
	fact.WatchesChildren:    {awaitsZnode, watches(true)},
	fact.AwaitsCreation:     {awaitsZnode, not(remains)},
	fact.AwaitsNotification: {awaitsZnode, wasDeleted, notificationIsComing},
	fact.Sleeps:             {occurs(trace.Wait), func(c *evidence) bool { return c.at.proc(c.who).WaitOn == "" }},
	fact.WaitsForNothing:    {awaitsZnode, not(remains), not(notificationIsComing)},
	fact.WaitsForItself:     {awaitsZnode, otherIsSelf, otherOwnsZnode},
	fact.Deadlock:           {awaitsZnode, otherOwnsZnode, ofNodes(waitsInRing)},

	fact.DeletesOwnClaim:      {deletesZnode, doesInStep(losesZnode)},
	fact.DeletesToGiveUp:      {deletesZnode, doesInStep(losesZnode), givesUpNext},
	fact.DeletesZnode:         {deletesZnode},
	fact.DeletesOthersZnode:   {deletesZnode, not(otherIsSelf), otherMadeDeleted, ofOther(not(notifiedNow))},
	fact.DeletesWatchersZnode: {deletesZnode, not(otherIsSelf), otherMadeDeleted},
	fact.ReapsZnode:           {work(trace.ZnodeReaped), func(c *evidence) bool { return c.e.Work.Path == c.Path }},
	fact.ClosesSession:        {closesSession, namesDeletedZnodes},
	fact.ClosesSessionLate:    {closesSession, namesDeletedZnodes},
	fact.CreatesAwaited:       {does(creates), exists, notifies},
	fact.AddsChild:            {does(creates), notifies},
	fact.Notifies:             {notifies, countsNodes},
	fact.NotifiesNobody:       {notifies, namesWatchers(false)},
	fact.WaitersUnreachable:   {countsNodes, ofNodes(was(moment.waits), not(notifiedNow))},

	fact.WakesOnDeletion:     {wakesOn(trace.Delete), wasDeleted},
	fact.WakesOnChildren:     {wakesOn(trace.GetChildren)},
	fact.WakesOnData:         {wakesOn(trace.Set)},
	fact.WakesOnCreation:     {wakesOn(trace.Create)},
	fact.IgnoresNotification: {does(wakes), not(awaitedNotification)},
}

func isSequential(c *evidence) bool      { return c.x.request.Append }
func exists(c *evidence) bool            { return c.at.znode(c.Path) != nil }
func remains(c *evidence) bool           { return c.end.znode(c.Path) != nil }
func existedWhenServed(c *evidence) bool { return c.after(c.x.served).znode(c.Path) != nil }
func deletesZnode(c *evidence) bool      { return c.isDeletedBy(c.who, c.Path, c.e.N) }

func wasDeleted(c *evidence) bool {
	return slices.ContainsFunc(c.znodes, func(z *znodeLife) bool { return z.path == c.Path && z.deleted < c.end.n })
}

func ownsZnode(c *evidence) bool        { return exists(c) && c.at.znode(c.Path).Creator == c.who }
func otherMadeDeleted(c *evidence) bool { return c.before.znode(c.Path).Creator == c.Other }
func otherOwnsZnode(c *evidence) bool   { return remains(c) && c.end.znode(c.Path).Creator == c.Other }

// served returns the znode as the server had it when it replied.
func (c *evidence) served() trace.Znode { return c.after(c.x.replied).copyOf(c.x.server, c.Path) }

func otherMadeZnode(c *evidence) bool {
	return c.served().Mode != trace.NoZnode && c.served().Creator == c.Other
}

func (c *evidence) isFormer(z trace.Znode) bool {
	return z.Creator == c.who && z.Owner != 0 && z.Owner != c.at.proc(c.who).Session
}

// createdZnodes checks that the subject has created the znode, in the stated mode.
func createdZnodes(c *evidence) bool {
	return slices.ContainsFunc(c.znodes, func(z *znodeLife) bool {
		return z.path == c.Path && z.Creator == c.who && z.created < c.end.n && z.Mode == c.Msg.Mode
	})
}

// setsData checks that a request of the subject, which was in progress at the event, has raised the znode's version.
func setsData(c *evidence) bool {
	return slices.ContainsFunc(c.requests[c.who], func(x *exchange) bool {
		if x.request.Op != trace.Set || x.request.Path != c.Path || c.e.N < x.served || x.received < c.e.N {
			return false
		}
		raised := slices.ContainsFunc(c.servers(), func(s trace.Node) bool {
			return c.at.copyOf(s, c.Path).Version > c.after(x.served).copyOf(s, c.Path).Version
		})
		return raised && (c.Text == "" || strings.Contains(c.Text, x.request.Text))
	})
}

// closesSession checks that a server has received the subject's request to close its session, which has not expired.
func closesSession(c *evidence) bool {
	request := c.last(0, c.at.n, func(e *trace.Event) bool {
		return e.Kind == trace.Recv && e.Msg.Class == trace.Close && e.Peer == c.who
	})
	return request != nil && c.e.Kind != trace.Expired
}

var lists = answered("", trace.GetChildren)

// listed returns the children that the server had when it replied. The reply itself may be truncated.
func (c *evidence) listed() (children []*znodeLife) {
	for _, z := range c.znodes {
		if parentOf(z.path) == c.x.request.Path && c.after(c.x.replied).copyOf(c.x.server, z.path).Czxid == z.Czxid {
			children = append(children, z)
		}
	}
	return children
}

// sequenceOf returns the ten digits that end the name of a sequential znode, or "".
func sequenceOf(name string) string {
	digits := name[len(strings.TrimRight(name, "0123456789")):]
	if len(digits) < 10 {
		return ""
	}
	return digits[len(digits)-10:]
}

// ahead returns the listed children that have lower sequence numbers than a znode.
func (c *evidence) ahead(own string) []*znodeLife {
	return slices.DeleteFunc(c.listed(), func(z *znodeLife) bool { return sequenceOf(z.path) == "" || sequenceOf(z.path) >= sequenceOf(own) })
}

func quotesChildren(c *evidence) bool {
	return c.Total == int(c.x.reply.Number) && slices.Equal(slices.Sorted(slices.Values(c.Paths)), slices.Sorted(slices.Values(c.x.reply.Children())))
}

func isListed(c *evidence) bool {
	return slices.ContainsFunc(c.listed(), func(z *znodeLife) bool { return z.Creator == c.who && !c.isFormer(z.Znode) })
}

func listsOwn(c *evidence) bool {
	return slices.ContainsFunc(c.listed(), func(z *znodeLife) bool { return z.Creator == c.who && z.path == c.Own })
}

// createWasUnanswered checks that the subject created its znode with a request whose reply it never received.
func createWasUnanswered(c *evidence) bool {
	return slices.ContainsFunc(c.requests[c.who], func(x *exchange) bool {
		return x.request.Op == trace.Create && x.reply.Text == c.Own && x.received == never
	})
}

func hasListedZnode(match func(ahead int) bool) check {
	return func(c *evidence) bool {
		return slices.ContainsFunc(c.listed(), func(z *znodeLife) bool { return z.Creator == c.who && match(len(c.ahead(z.path))) })
	}
}

func namesThoseAhead(c *evidence) bool {
	ahead := c.ahead(c.Own)
	return len(ahead) > 0 && len(ahead) == c.Count
}

func awaitsZnode(c *evidence) bool { return c.end.waits(c.who) && c.end.proc(c.who).WaitOn == c.Path }

func watches(children bool) check {
	return func(c *evidence) bool { return slices.Contains(c.end.watchers(c.Path, children), c.who) }
}

func isOnlyWatcher(c *evidence) bool {
	return slices.Equal(c.end.watchers(c.Path, false), []trace.Node{c.who})
}

// countsWatchers checks the number of watchers at the end of the step. Only the message about children states it for
// several subjects.
func countsWatchers(children bool) check {
	return func(c *evidence) bool {
		return len(c.Who) > 1 && !children || c.Total == len(c.end.watchers(c.Path, children))
	}
}

// isPredecessor checks that the next znode in the queue is the subject's.
func isPredecessor(c *evidence) bool {
	behind := c.end.findZnodes(func(z *znodeLife) bool {
		return parentOf(z.path) == parentOf(c.Path) && sequenceOf(z.path) > sequenceOf(c.Path)
	})
	return len(behind) > 0 && behind[0].Creator == c.who
}

func requestsShare(c *evidence) bool { return c.end.proc(c.who).LatestHold.Share > 0 }

func waitsInRing(c *evidence) bool {
	z := c.end.znode(c.end.proc(c.who).WaitOn)
	return c.end.waits(c.who) && z != nil && slices.Contains(c.Nodes, z.Creator)
}

// notificationIsComing checks that a notification about the znode is in flight, or that the subject's server has yet to
// apply the deletion that fires its watch.
func notificationIsComing(c *evidence) bool {
	sent := c.last(0, c.end.n, func(e *trace.Event) bool {
		return e.Kind == trace.Send && e.Msg.Class == trace.Notice && e.Peer == c.who && e.Msg.Path == c.Path
	})
	return sent != nil && c.inFlight(sent.N) || slices.ContainsFunc(c.servers(), func(s trace.Node) bool {
		watch := trace.WatchKey{Server: s, Session: c.end.proc(c.who).Session, Path: c.Path}
		return c.end.copyOf(s, c.Path).Mode != trace.NoZnode && c.watches[c.Path].at(watch, c.end.n)
	})
}

// namesWatchers checks that the nodes include every connected client that watched a znode that the event deletes, or
// the children of its parent, and was notified.
func namesWatchers(children bool) check {
	return func(c *evidence) bool {
		return every(c.deletedZnodes(), func(z *znodeLife) bool {
			watched := z.path
			if children {
				watched = parentOf(z.path)
			}
			return every(c.before.watchers(watched, children), func(n trace.Node) bool {
				return slices.Contains(c.Nodes, n) || !c.did(n, c.e.N, c.end.n, wakes)
			})
		})
	}
}

func notifiedNow(c *evidence) bool {
	path := c.Path
	if c.parent != nil {
		path = c.parent.Path
	}
	return slices.ContainsFunc(c.between(c.e.N, c.end.n), func(i incident) bool {
		return i.verb == wakes && i.who == c.trace.Name(c.who) && i.what == path && !c.did(c.who, c.e.N, i.event, reconnects)
	})
}

func wakesOn(op trace.Op) check {
	return both(does(wakes), namesPath, func(c *evidence) bool { return c.e.Msg.Op == op })
}

func awaitedNotification(c *evidence) bool {
	return c.before.waits(c.who) && c.before.proc(c.who).WaitOn == c.e.Msg.Path
}
