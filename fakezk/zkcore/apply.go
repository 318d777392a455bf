package zkcore

import (
	"strings"

	"lockstep/zk"
)

// Apply applies a transaction to the tree and the session table, and passes the resulting watch events to the sink.
// Transactions must be applied in zxid order. If wantReply is set, Apply returns the body of the client's reply, or nil
// if it has none. The reply's error code is t.Err.
//
// A request modifies the tree only through Apply, and the result does not depend on which server prepared t. Servers
// that apply the same transactions therefore have the same tree.
func (c *Core) Apply(t *Txn, out Sink, wantReply bool) zk.Reply {
	c.lastApplied = t.Zxid // first, because it is the zxid of the watch events
	reply := c.apply(t, t, out, wantReply)
	c.lastPrepared = max(c.lastPrepared, t.Zxid)
	if len(c.pending.log) > 0 {
		c.pending.discardThrough(t.Zxid)
	}
	return reply
}

// apply applies op, which is either t itself or, if t is a multi, one of its operations.
func (c *Core) apply(t, op *Txn, out Sink, wantReply bool) zk.Reply {
	switch op.Op {
	case zk.OpCreate, zk.OpCreate2, zk.OpCreateContainer, zk.OpCreateTTL:
		at := c.applyCreate(t, op, out)
		if wantReply {
			reply := &zk.CreateReply{Path: op.Path, HasStat: op.Op != zk.OpCreate}
			if reply.HasStat {
				c.tree.nodes[at].fillStat(&reply.Stat)
			}
			return reply
		}
	case zk.OpDelete:
		c.applyDelete(op.Path, t.Zxid, out)
	case zk.OpSetData:
		at := c.applySetData(t, op, out)
		if wantReply {
			return c.statReply(at)
		}
	case zk.OpSetACL:
		at := c.applySetACL(op)
		if wantReply {
			return c.statReply(at)
		}
	case zk.OpMulti:
		return c.applyMulti(t, out, wantReply)
	case zk.OpCreateSession:
		c.sessions.add(session{id: t.Session, timeout: op.Timeout, inUse: true, watches: none, next: none, prev: none})
	case zk.OpCloseSession:
		c.applyClose(op, t.Zxid, out)
	}
	return nil
}

// statReply returns a reply with the Stat of the znode at position pos. Because many clients often ask for the same
// znode, it reuses the previous reply if the Stat is the same.
func (c *Core) statReply(pos int32) *zk.StatReply {
	var stat zk.Stat
	c.tree.nodes[pos].fillStat(&stat)
	if c.lastStat == nil || c.lastStat.Stat != stat {
		c.lastStat = c.stats.New()
		c.lastStat.Stat = stat
	}
	return c.lastStat
}

// applyCreate adds a znode and returns its position (DataTree.createNode).
func (c *Core) applyCreate(t, op *Txn, out Sink) int32 {
	parentPath := op.Path[:strings.LastIndexByte(op.Path, '/')]
	parentAt := c.tree.find(parentPath)
	at := c.tree.add(parentAt, znode{
		path: op.Path, data: op.Data, acl: op.ACL, mode: op.Mode, owner: op.Owner,
		czxid: t.Zxid, mzxid: t.Zxid, pzxid: t.Zxid, ctime: t.Time, mtime: t.Time,
	})
	parent := &c.tree.nodes[parentAt]
	// Since ZooKeeper 3.6.0, the create counter and pzxid never decrease, so that transactions can be replayed over a
	// fuzzy snapshot. As a side effect, the counter stays at its maximum instead of overflowing.
	if op.Creates > parent.createCount || c.options.Overflow == OverflowWrap {
		parent.createCount, parent.pzxid = op.Creates, t.Zxid
	}
	if op.Mode == zk.Ephemeral {
		if s := c.sessions.find(op.Owner); s != none {
			c.mutableEphemerals(&c.sessions.all[s]).add(op.Path, at)
		}
	}
	if c.observer != nil {
		c.reportZnode(at)
		c.reportZnode(parentAt)
	}
	c.trigger(op.Path, c.tree.nodes[at].hash, op.ACL, DataWatch, zk.EventCreated, c.nextTrigger(), out)
	c.trigger(parent.path, parent.hash, parent.acl, ChildWatch, zk.EventChildrenChanged, c.nextTrigger(), out)
	return at
}

// applyDelete removes a znode (DataTree.deleteNode). A session that watches both its data and its children is notified
// once.
func (c *Core) applyDelete(path string, zxid int64, out Sink) {
	at := c.tree.find(path)
	n := &c.tree.nodes[at]
	if n.mode == zk.Ephemeral {
		if s := c.sessions.find(n.owner); s != none {
			c.mutableEphemerals(&c.sessions.all[s]).remove(path)
		}
	}
	parentAt, hash, acl := n.parent, n.hash, n.acl
	c.tree.remove(at)
	parent := &c.tree.nodes[parentAt]
	parent.pzxid = max(parent.pzxid, zxid)
	if c.observer != nil {
		c.observer.ZnodeDeleted(path)
		c.reportZnode(parentAt)
	}
	triggerID := c.nextTrigger()
	c.trigger(path, hash, acl, DataWatch, zk.EventDeleted, triggerID, out)
	c.trigger(path, hash, acl, ChildWatch, zk.EventDeleted, triggerID, out)
	c.trigger(parent.path, parent.hash, parent.acl, ChildWatch, zk.EventChildrenChanged, c.nextTrigger(), out)
}

func (c *Core) applySetData(t, op *Txn, out Sink) int32 {
	at := c.tree.find(op.Path)
	n := &c.tree.nodes[at]
	n.data, n.version, n.mzxid, n.mtime = op.Data, op.Version, t.Zxid, t.Time
	if c.observer != nil {
		c.reportZnode(at)
	}
	c.trigger(op.Path, n.hash, n.acl, DataWatch, zk.EventDataChanged, c.nextTrigger(), out)
	return at
}

func (c *Core) applySetACL(op *Txn) int32 {
	at := c.tree.find(op.Path)
	n := &c.tree.nodes[at]
	n.acl, n.aversion = op.ACL, op.Version
	if c.observer != nil {
		c.reportZnode(at)
	}
	return at
}

// applyClose removes a session. It deletes the ephemeral znodes first, so that the session's own watches still fire.
func (c *Core) applyClose(op *Txn, zxid int64, out Sink) {
	for _, path := range op.Paths {
		c.applyDelete(path, zxid, out)
	}
	if pos := c.sessions.find(op.Session); pos != none {
		c.disconnect(pos)
		c.sessions.remove(pos)
	}
}

// SetNextSequence sets the sequence number of the next sequential child of the znode at path, which must exist.
func (c *Core) SetNextSequence(path string, next int32) {
	c.tree.nodes[c.tree.find(path)].createCount = next
}
