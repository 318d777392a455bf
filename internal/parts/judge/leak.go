package judge

import (
	"slices"
	"time"

	"lockstep/internal/lockznode"
	"lockstep/trace"
)

// leak finds a znode that outlives its owner's release. It blocks the queue for as long as the session lasts, even if the
// script happens to end that session at once.
func (p *part) leak() (Reason, bool) {
	a, z := p.leftZnode()
	if z == nil || p.releasesInBackground() {
		return Reason{}, false
	}
	return Reason{Kind: ZnodeLeaked, Event: a.ReleaseEnd, Client: p.trace.Name(a.Client), Path: z.Path}, true
}

// unfinishedRelease finds a znode that a lock which releases in the background has yet to delete. The trace does not show
// whether it would have. A release that has only just returned is left to the next part, whose clients it would block.
func (p *part) unfinishedRelease() (Reason, bool) {
	const grace = 500 * time.Millisecond // a real client's background task starts some time after release has returned
	a, z := p.leftZnode()
	if z == nil {
		return Reason{}, false
	}
	if z.Deleted == never && p.trace.End().Sub(p.cursor.At(a.ReleaseEnd).At) < grace {
		return Reason{}, false
	}
	return Reason{Kind: ReleaseUnfinished, Event: a.ReleaseEnd, Client: p.trace.Name(a.Client), Path: z.Path}, true
}

// leftZnode returns the first znode that outlives a release in the part, and that its owner does not go on to delete. The znode
// is nil if there is none.
func (p *part) leftZnode() (*lockznode.Attempt, *lockznode.Znode) {
	for _, a := range p.Attempts {
		if a.ReleaseEnd < p.from {
			continue
		}
		for _, z := range a.OwnAfter(a.ReleaseEnd) {
			isCleanedUp := p.isDeletedByOwner(a, z) || p.isBeingDeleted(a, z)
			if !isCleanedUp && !p.isPassed(a, z) && !p.isMarkedAsFree(a, z) {
				return a, z
			}
		}
	}
	return nil, nil
}

// isPassed reports whether another client has acquired the lock although a released znode still existed, which shows that the
// znode blocks nobody.
func (r *run) isPassed(released *lockznode.Attempt, z *lockznode.Znode) bool {
	return slices.ContainsFunc(r.acquisitions, func(a acquisition) bool {
		return a.Client != released.Client && a.End > released.ReleaseEnd && z.ExistsAfter(a.End)
	})
}

// isMarkedAsFree reports whether a release left its znode on purpose, and wrote data instead. A lock that usually deletes its znode
// may write data for any other reason, so then only another client that deletes the znode shows the purpose.
func (r *run) isMarkedAsFree(a *lockznode.Attempt, z *lockznode.Znode) bool {
	if !r.writesData(a.Client, a.ReleaseStart, a.ReleaseEnd) {
		return false
	}
	usuallyDeletes := slices.ContainsFunc(r.Attempts, func(other *lockznode.Attempt) bool {
		return other.ReleaseEnd != never && len(other.OwnAfter(other.ReleaseEnd)) < len(other.OwnAfter(other.ReleaseStart))
	})
	request := r.deleteOf(z, a.ReleaseStart, z.Deleted)
	isDeletedByOther := request != nil && request.Node != a.Client
	return !usuallyDeletes || isDeletedByOther
}

// writesData reports whether a client has set a znode's data in the events [from, to].
func (r *run) writesData(client trace.Node, from, to int) bool {
	for n := from; n <= to; n++ {
		e := r.cursor.At(n)
		isReply := e.Kind == trace.Recv && e.Node == client && e.Msg.Class == trace.Reply
		if isReply && e.Msg.Op == trace.Set && e.Msg.Err == "" {
			return true
		}
	}
	return false
}

// releasesInBackground reports whether any client has deleted its znode after release returned.
func (r *run) releasesInBackground() bool {
	return slices.ContainsFunc(r.Attempts, func(a *lockznode.Attempt) bool {
		isDeleted := func(z *lockznode.Znode) bool { return r.isDeletedByOwner(a, z) }
		return a.ReleaseEnd != never && slices.ContainsFunc(a.OwnAfter(a.ReleaseEnd), isDeleted)
	})
}

// isDeletedByOwner reports whether a request of a release deleted a znode, rather than another client or the end of the session.
func (r *run) isDeletedByOwner(a *lockznode.Attempt, z *lockznode.Znode) bool {
	if z.Deleted == never {
		return false
	}
	request := r.deleteOf(z, a.ReleaseStart, z.Deleted)
	return request != nil && request.Node == a.Client && r.stateAfter(z.Deleted).Sessions[a.Session].State == trace.SessionOpen
}

// isBeingDeleted reports whether a request of a release to delete a znode is still on its way when the trace ends.
func (r *run) isBeingDeleted(a *lockznode.Attempt, z *lockznode.Znode) bool {
	last := r.trace.Len() - 1
	request := r.deleteOf(z, a.ReleaseStart, last)
	if z.Deleted != never || request == nil || request.Node != a.Client {
		return false
	}
	for n := request.N; n <= last; n++ {
		e := r.cursor.At(n)
		isAnswered := e.Kind == trace.Recv && e.Node == a.Client && e.Msg.Class == trace.Reply
		isLost := e.Kind == trace.Lost && e.Msg.Class.IsLockTraffic() && (e.Node == a.Client || e.Peer == a.Client)
		if isAnswered || isLost {
			return false
		}
	}
	return true
}
