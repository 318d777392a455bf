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
		t.DeleteBeforeReply(path, cause)
	}
	return found
}

// RequestedDeletion returns the znode whose deletion a NodeChildrenChanged event reports, provided that only requests change
// the tree. The event names no child, so it counts only if its cause is an unconditional delete request, and no other pending
// request changes the children of dir.
func (t *Tree) RequestedDeletion(dir string, cause int, pending iter.Seq[Request]) (path string, found bool) {
	var writes []Request
	for req := range pending {
		if t.causes(req.By, req.Req, zk.EventChildrenChanged, dir) {
			writes = append(writes, req)
		}
	}
	if len(writes) != 1 || writes[0].At != cause {
		return "", false
	}
	r, isDelete := writes[0].Req.(*zk.DeleteRequest)
	if !isDelete || r.Version != zk.AnyVersion || !t.Exists(r.Path) {
		return "", false
	}
	z := t.nodes[r.Path]
	isSuccessor := z.deleteEvent == cause // the request has already deleted an earlier znode
	return r.Path, len(z.children) == 0 && !isSuccessor
}

// DeleteBeforeReply records that the request that arrived in the trace event cause has deleted an existing znode.
func (t *Tree) DeleteBeforeReply(path string, cause int) {
	z := t.nodes[path]
	t.Delete(path, 0, cause)
	z.deleteZxid = z.czxid + 1 // a lower bound, so that a late reply to a read does not restore the znode
}
