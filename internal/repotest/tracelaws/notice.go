package tracelaws

import (
	"fmt"

	"lockstep/trace"
	"lockstep/zk"
)

// noticeRule checks [NoticeMatchesWatch]. A ZooKeeper server notifies a client only through a watch that the client has
// set on that server, and a one-time watch fires once. Redis notifies only the subscribers of a channel.
//
// While a server restores a client's watches, it fires those whose znodes have changed instead of setting them. The trace
// does not list the paths of that request, so any watch that the client has set before then matches.
type noticeRule struct {
	active map[watch]int // number of the client's sessions that have each watch
	// removed holds the watches that were removed in this instant and have not been matched. A simulated server removes a
	// watch before it sends the notification.
	removed    map[watch]int
	everSet    map[watch]bool // with trace.NoNode as the server
	restoring  map[link]bool
	subscribed map[subscription]bool
}

type watch struct {
	link
	path string
	kind trace.WatchKind
}

type subscription struct {
	link
	channel string
}

func newNoticeRule() *noticeRule {
	return &noticeRule{
		active:     map[watch]int{},
		removed:    map[watch]int{},
		everSet:    map[watch]bool{},
		restoring:  map[link]bool{},
		subscribed: map[subscription]bool{},
	}
}

func (r *noticeRule) check(s *step) error {
	r.recordRequests(s)
	r.recordWatches(s)
	if s.Kind == trace.Send && s.Msg.Class == trace.Notice && !r.match(s) {
		return fmt.Errorf("%s notifies %s of %s, which it does not watch there", s.name(s.Node), s.name(s.Peer), s.Msg.Path)
	}
	if s.endsInstant {
		clear(r.removed)
	}
	return nil
}

// match reports whether the notification in s has a watch, and uses up the one-time watches that have fired.
func (r *noticeRule) match(s *step) (found bool) {
	to := link{s.Peer, s.Node}
	if s.Msg.Op == trace.NoOp { // a published message
		return r.subscribed[subscription{to, s.Msg.Path}]
	}
	for _, w := range watchesFor(to, s.Msg) {
		switch {
		case r.removed[w] > 0:
			r.removed[w]--
			found = true
		case r.active[w] > 0 && w.isPersistent(), r.restoring[to] && r.everSet[w.onAnyServer()]:
			found = true
		}
	}
	return found
}

// firedKinds lists the kinds of watch on a znode that each type of notification can come from.
var firedKinds = map[trace.Op][]trace.WatchKind{
	trace.Create:        {trace.ExistWatch, trace.PersistentWatch, trace.RecursiveWatch},
	trace.Set:           {trace.DataWatch, trace.ExistWatch, trace.PersistentWatch, trace.RecursiveWatch},
	trace.Delete:        {trace.DataWatch, trace.ExistWatch, trace.ChildWatch, trace.PersistentWatch, trace.RecursiveWatch},
	trace.GetChildren:   {trace.ChildWatch, trace.PersistentWatch, trace.RecursiveWatch},
	trace.RemoveWatches: {trace.DataWatch, trace.ExistWatch, trace.ChildWatch, trace.PersistentWatch, trace.RecursiveWatch},
}

// watchesFor returns the watches that could send a notification.
func watchesFor(to link, notice trace.Msg) (all []watch) {
	for _, kind := range firedKinds[notice.Op] {
		all = append(all, watch{to, notice.Path, kind})
	}
	for ancestor := notice.Path; len(ancestor) > len("/"); {
		ancestor = zk.Parent(ancestor)
		all = append(all, watch{to, ancestor, trace.RecursiveWatch})
	}
	return all
}

func (w watch) isPersistent() bool {
	return w.kind == trace.PersistentWatch || w.kind == trace.RecursiveWatch
}

func (w watch) onAnyServer() watch {
	w.server = trace.NoNode
	return w
}

func (r *noticeRule) recordRequests(s *step) {
	peers := link{s.Peer, s.Node}
	switch {
	case s.Msg.Op == trace.SetWatches && s.receives(trace.Upkeep):
		r.restoring[peers] = true
	case s.Msg.Op == trace.SetWatches && s.request != nil:
		delete(r.restoring, peers)
	case s.Kind == trace.Recv && s.Msg.Purpose == trace.Subscribe:
		r.subscribed[subscription{peers, s.Msg.Path}] = true
	}
}

func (r *noticeRule) recordWatches(s *step) {
	for c := range trace.ChangesOf[*trace.WatchChange](s.Changes) {
		w := watch{link{s.state.Client(c.Key.Session), c.Key.Server}, c.Key.Path, c.Key.Kind}
		if c.Armed {
			r.active[w]++
			r.everSet[w.onAnyServer()] = true
		} else {
			r.active[w]--
			r.removed[w]++
		}
	}
}
