package zkcore

import "lockstep/zk"

// An Observer is notified of changes to a Core. Its methods must not call the Core.
type Observer interface {
	// ZnodeChanged reports the new state of a created or modified znode. Creating or deleting a child also modifies its
	// parent.
	ZnodeChanged(z *Znode)
	ZnodeDeleted(path string)

	// WatchArmed reports a new watch, or a new mode for an existing watch.
	WatchArmed(session int64, path string, kind WatchKind, mode WatchMode)
	// WatchGone reports that a watch was removed, or fired for the last time.
	WatchGone(session int64, path string, kind WatchKind)

	SessionOpened(session int64, timeout int32, deadline int64)
	// SessionMoved reports a session's new deadline.
	SessionMoved(session int64, deadline int64)
	SessionEnded(session int64, expired bool)
}

// A modeObserver is an Observer that needs to know which of a session's watches on a path is gone. If the version keeps
// watches of several modes, the core calls WatchModeGone instead of WatchGone.
type modeObserver interface {
	WatchModeGone(session int64, path string, kind WatchKind, mode WatchMode)
}

func (c *Core) reportWatchGone(e *watch) {
	session, path := c.sessions.all[e.session].id, c.watches.paths[e.path].path
	if o, ok := c.observer.(modeObserver); ok && c.options.Version.KeepsWatchModes() {
		o.WatchModeGone(session, path, e.kind, e.mode)
		return
	}
	c.observer.WatchGone(session, path, e.kind)
}

// A Znode is a view of a znode. It is valid only during the call that provides it, and its slices must not be modified.
type Znode struct {
	Path string
	Data []byte
	ACL  []zk.ACL
	Stat zk.Stat
	Mode zk.Mode // Persistent, Ephemeral, Container or PersistentTTL
	TTL  int64   // time to live in milliseconds; 0 unless Mode is PersistentTTL
}

// SetObserver sets the observer of future changes, or removes it if o is nil. Clones do not inherit the observer.
func (c *Core) SetObserver(o Observer) { c.observer = o }

func (c *Core) reportZnode(at int32) {
	z := c.znodeView(at)
	c.observer.ZnodeChanged(&z)
}

func (c *Core) znodeView(at int32) Znode {
	n := &c.tree.nodes[at]
	z := Znode{Path: n.path, Data: n.data, ACL: n.acl, Mode: n.mode}
	if n.mode == zk.PersistentTTL {
		z.TTL = n.owner
	}
	n.fillStat(&z.Stat)
	return z
}
