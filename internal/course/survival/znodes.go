package survival

import (
	"cmp"

	"lockstep/internal/zookeeper/lockname"
	"lockstep/trace"
	"lockstep/zk"
)

// ownZnode returns the znode with which a client holds the lock, or queues for it, after an event.
func (r *run) ownZnode(client trace.Node, e trace.Event) (path string, ok bool) {
	attempt := r.attemptAt(client, e)
	if attempt == nil {
		return "", false
	}
	own := attempt.OwnAfter(e.N)
	if len(own) != 1 {
		return "", false
	}
	return own[0].Path, true
}

// holdersZnode returns the znode with which the only holder has the lock after an event.
func (r *run) holdersZnode(e trace.Event) (path string, ok bool) {
	holders := r.after(e).Holders()
	if len(holders) != 1 {
		return "", false
	}
	return r.ownZnode(holders[0], e)
}

// obstacle returns the znode of its owner that keeps a waiter from the lock after an event. That is the one that the
// waiter watches or fails to create, which also decides among the several of a multi-lock. Otherwise it is the owner's own
// znode, unless the waiter is ahead of it or in another queue.
func (r *run) obstacle(owner, waiter trace.Node, e trace.Event) (path string, ok bool) {
	state := r.after(e)
	awaited := cmp.Or(state.Procs[waiter].WaitOn, r.refusedZnode(waiter, e))
	if z := znodeIn(state, awaited); z.Mode != trace.NoZnode && z.Creator == owner && z.Children == 0 {
		return awaited, true
	}
	path, ok = r.ownZnode(owner, e)
	place, isQueued := r.ownZnode(waiter, e)
	if ok && isQueued {
		ok = zk.Parent(place) == zk.Parent(path) && znodeIn(state, place).Czxid > znodeIn(state, path).Czxid
	}
	return path, ok
}

// refusedZnode returns the znode that a client could not create, if that is the latest reply to it by an event, or else "".
func (r *run) refusedZnode(client trace.Node, e trace.Event) string {
	c := r.Trace.Cursor()
	for n := e.N; n >= 0; n-- {
		reply := c.At(n)
		if reply.Kind != trace.Recv || reply.Node != client || reply.Msg.Class != trace.Reply {
			continue
		}
		if reply.Msg.Err == zk.ErrNodeExists.Error() {
			return reply.Msg.Path
		}
		break
	}
	return ""
}

// znodeIn returns a znode from the first server that has it, or the zero value.
func znodeIn(state *trace.State, path string) trace.Znode {
	for n := range trace.Node(len(state.Procs)) {
		if z := state.Znodes[trace.ZnodeKey{Server: n, Path: path}]; z.Mode != trace.NoZnode {
			return z
		}
	}
	return trace.Znode{}
}

// hasQueuedAgain reports whether a client has a later znode than the given one in the same queue after an event.
func (r *run) hasQueuedAgain(client trace.Node, path string, e trace.Event) bool {
	state := r.after(e)
	first := znodeIn(state, path)
	for key, z := range state.Znodes {
		sharesQueue := lockname.IsSequential(path) && lockname.IsSequential(key.Path) && zk.Parent(key.Path) == zk.Parent(path)
		if sharesQueue && z.Creator == client && z.Czxid > first.Czxid {
			return true
		}
	}
	return false
}

// deleter returns the client whose request caused the deletion of a znode, or NoNode if a session ended instead.
func (r *run) deleter(deletion trace.Event) trace.Node {
	if request := r.origin(deletion); isRequest(&request) {
		return request.Node
	}
	return trace.NoNode
}
