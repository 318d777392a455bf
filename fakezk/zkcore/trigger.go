package zkcore

import "lockstep/zk"

// nextTrigger returns a new trigger id, which identifies one event on one znode. A session is notified at most once per
// id, however many of its watches match.
func (c *Core) nextTrigger() uint64 {
	c.watches.lastTrigger++
	return c.watches.lastTrigger
}

// trigger fires the watches of the given kind on path, and then the recursive watches on path and its ancestors
// (WatchManager.triggerWatch). One-shot watches are removed. The caller must pass hashString(path) as hash, and the ACL
// of the znode at path as acl.
//
// A session without read permission is not notified, but still loses its one-shot watch. ZooKeeper has done this since
// 3.8.4, and distributions patch it into earlier versions (CVE-2024-23944).
func (c *Core) trigger(path string, hash uint32, acl []zk.ACL, kind WatchKind, eventType zk.EventType, triggerID uint64, out Sink) {
	table := &c.watches
	if table.byPath.used == 0 {
		return
	}
	event := zk.Event{Type: eventType, State: zk.StateConnected, Path: path}
	if c.options.Version.EventsHaveZxid() {
		event.Zxid = c.lastApplied
	}
	if p := table.lookup(path, hash); p != none {
		for at := table.paths[p].lists[kind][directList].first; at != none; {
			watcher := &table.all[at]
			next := watcher.next
			c.notify(watcher.session, event, acl, triggerID, out)
			if watcher.mode == OneShot {
				c.deleteWatch(at)
			}
			at = next
		}
	}
	// Recursive watches never report ChildrenChanged, because they report the event on the child itself.
	if table.recursive[kind] == 0 || eventType == zk.EventChildrenChanged {
		return
	}
	for ancestor := path; ; hash = hashString(ancestor) {
		if p := table.lookup(ancestor, hash); p != none {
			for at := table.paths[p].lists[kind][recursiveList].first; at != none; at = table.all[at].next {
				c.notify(table.all[at].session, event, acl, triggerID, out)
			}
		}
		if ancestor == "/" {
			return
		}
		ancestor = zk.Parent(ancestor)
	}
}

// notify sends event to the session at position pos, unless acl denies the session read permission or the session has
// already been notified for triggerID.
func (c *Core) notify(pos int32, event zk.Event, acl []zk.ACL, triggerID uint64, out Sink) {
	s := &c.sessions.all[pos]
	if s.lastTrigger == triggerID {
		return
	}
	s.lastTrigger = triggerID
	if out != nil && permitted(acl, zk.PermRead, s.ids) {
		out.Event(s.id, event)
	}
}
