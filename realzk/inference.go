package realzk

import (
	"cmp"
	"time"

	"lockstep/internal/real/netfault"
	"lockstep/internal/zkinfer"
	"lockstep/trace"
	"lockstep/zk"
)

// recordZnode writes a znode's state to the trace. If the znode is ephemeral, it also starts observing the parent.
func (w *World) recordZnode(path string, z trace.Znode) {
	if z.Mode == trace.EphemeralZnode {
		w.observer.watch(zk.Parent(path))
	}
	w.rt.Change(func(t *trace.Trace) {
		for _, s := range w.servers {
			t.SetZnode(s.ID, path, z)
		}
	})
}

func (cn *conn) recordWatch(key zkinfer.WatchKey, armed bool) {
	if cn.session == nil {
		return
	}
	name := trace.WatchKey{Server: cn.node(), Session: cn.session.id, Path: key.Path, Kind: key.Kind}
	cn.world.rt.Change(func(t *trace.Trace) { t.SetWatch(name, armed) })
}

// applyReply updates the inferred tree and the session from the reply to a request.
func (cn *conn) applyReply(req zkinfer.Request, hdr zk.Header, reply zk.Reply) {
	if cn.session != nil {
		req.By = zkinfer.Client{Node: cn.member.ID, Session: cn.session.id}
		cn.world.tree.Apply(req, hdr, reply)
		if _, closes := req.Req.(*zk.CloseRequest); closes && hdr.Err == zk.OK {
			cn.session.close(hdr.Zxid, req.At)
		}
	}
	cn.world.recheckDeferred(req.Req)
}

// pendingRequests yields the requests that the servers have not yet answered.
func (w *World) pendingRequests(yield func(zkinfer.Request) bool) {
	for _, cn := range w.conns {
		for _, req := range cn.pending {
			if cn.session != nil {
				req.By = zkinfer.Client{Node: cn.member.ID, Session: cn.session.id}
			}
			if !yield(req.Request) {
				return
			}
		}
	}
}

// pendingSetWatches returns the unanswered setWatches request, or nil.
func (cn *conn) pendingSetWatches() *pendingRequest {
	for _, req := range cn.pending {
		if zkinfer.IsSetWatches(req.Req) {
			return req
		}
	}
	return nil
}

// listTimeout limits how long a watch event waits for the observer to list the affected directory.
const listTimeout = 250 * time.Millisecond

// eventCause returns the number of the trace event that caused a watch event, or -1 if it is unknown.
func (cn *conn) eventCause(e zk.Event) int {
	if req := cn.pendingSetWatches(); req != nil {
		return req.At
	}
	cause, found := cn.knownCause(e)
	if !found && e.Type == zk.EventChildrenChanged {
		// A child was probably deleted when its session ended. A new listing shows which one.
		cn.world.observer.refresh(e.Path)
		deadline := time.Now().Add(listTimeout)
		for cn.world.observer.isStale(e.Path) && time.Now().Before(deadline) && !cn.world.rt.Closing {
			netfault.Wait(cn.world.observer.listCond, deadline)
		}
		cause, _ = cn.knownCause(e)
	}
	return cause
}

// knownCause returns the number of the trace event that caused a watch event, if the recorded traffic explains it. For
// a deletion that the traffic does not explain, it infers a cause with explainDeletion.
func (cn *conn) knownCause(e zk.Event) (cause int, found bool) {
	since := cmp.Or(cn.watches.ZxidFor(e), cn.lastZxid) // a persistent watch has reported all changes up to the last reply
	cause, found = cn.world.tree.FindCause(e, since, cn.world.pendingRequests)
	if !found && e.Type == zk.EventDeleted {
		return cn.world.explainDeletion(e.Path), true
	}
	return cause, found
}

// explainDeletion returns the number of the trace event that explains why a znode is missing. If a pending request may
// have deleted the znode, that event is the request's arrival. Otherwise explainDeletion records an inferred session
// expiry or deletion.
func (w *World) explainDeletion(path string) int {
	if at, found := w.tree.FindPendingWrite(zk.EventDeleted, path, w.pendingRequests); found {
		w.deferredDirs[zk.Parent(path)] = true
		return at
	}
	if s := w.sessions[w.tree.Owner(path)]; s != nil && !s.ended {
		expiryIsPlausible := s.forcedExpiry || s.mayHaveExpired() || s.renewalInDoubt()
		if expiryIsPlausible {
			return s.expire(0)
		}
	}
	action := trace.WorkInfo{What: trace.ZnodeDeleted, Path: path}
	switch w.Trace().Head().Znodes[trace.ZnodeKey{Server: w.servers[0].ID, Path: path}].Mode {
	case trace.ContainerZnode, trace.TTLZnode:
		action.What = trace.ZnodeReaped
	}
	n := w.rt.Add(trace.Event{Kind: trace.Work, Node: w.servers[0].ID, Peer: trace.NoNode, Cause: -1, Inferred: true, Work: action})
	w.tree.Delete(path, 0, n)
	w.observer.refresh(zk.Parent(path))
	return n
}

// recheckDeferred asks the observer to list the directories in w.deferredDirs again, if req is a request that can
// delete znodes. It is called after the reply to req. A deletion in each of those directories was attributed to a
// pending request, which may since have failed.
func (w *World) recheckDeferred(req zk.Request) {
	switch req.(type) {
	case *zk.DeleteRequest, *zk.MultiRequest, *zk.CloseRequest:
		for dir := range w.deferredDirs {
			w.observer.refresh(dir)
		}
		clear(w.deferredDirs)
	}
}
