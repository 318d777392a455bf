package zkinfer

import (
	"iter"

	"lockstep/zk"
)

// A watch event can overtake the reply to the request that caused it. The event is then the first evidence of a deletion, and
// a tree that waited for the reply would show the znode to a client that knows it is gone.

// ApplyDeleted records the deletion that a NodeDeleted event reports, if a pending request explains it, and reports whether it
// did so. watchZxid is the last transaction that the server had seen when it set the watch.
func (t *Tree) ApplyDeleted(path string, watchZxid int64, pending iter.Seq[Request]) bool {
	if !t.Exists(path) {
		return false
	}
	if z := t.nodes[path]; z.isRecreated && z.czxid > watchZxid {
		return false // the event is about an earlier znode
	}
	cause, found := t.FindPendingWrite(zk.EventDeleted, path, pending)
	if found {
		t.deleteBeforeReply(path, cause)
	}
	return found
}

// ApplyChildrenChanged records the deletion that a NodeChildrenChanged event reports. The event names no child, so it counts
// only if its cause is an unconditional delete request, and no other pending request changes the children of dir.
func (t *Tree) ApplyChildrenChanged(dir string, cause int, pending iter.Seq[Request]) {
	var writes []Request
	for req := range pending {
		if t.causes(req.By, req.Req, zk.EventChildrenChanged, dir) {
			writes = append(writes, req)
		}
	}
	if len(writes) != 1 || writes[0].At != cause {
		return
	}
	r, isDelete := writes[0].Req.(*zk.DeleteRequest)
	if !isDelete || r.Version != zk.AnyVersion || !t.Exists(r.Path) {
		return
	}
	z := t.nodes[r.Path]
	isSuccessor := z.deleteEvent == cause // the request has already deleted an earlier znode
	if len(z.children) == 0 && !isSuccessor {
		t.deleteBeforeReply(r.Path, cause)
	}
}

func (t *Tree) deleteBeforeReply(path string, cause int) {
	z := t.nodes[path]
	t.Delete(path, 0, cause)
	z.deleteZxid = z.czxid + 1 // a lower bound, so that a late reply to a read does not restore the znode
}
