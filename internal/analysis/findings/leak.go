package findings

import (
	"slices"
	"time"

	"lockstep/internal/analysis/history"
	"lockstep/internal/analysis/traceindex"
	"lockstep/trace"
)

// leak finds a znode that outlives its owner's release. It blocks the queue for as long as the session lasts, even if the
// script happens to end that session at once.
//
// The trace does not show whether a lock that releases in the background would have deleted the znode. If its release has
// only just returned, there is no finding yet.
func (j *judge) leak() []Finding {
	const grace = 500 * time.Millisecond // a real client's background task starts some time after release has returned
	if !j.Cleanup {
		return nil
	}
	r := releases{j.history()}
	a, z := r.leftZnode(j.From)
	if z == nil {
		return nil
	}
	f := j.violation(Leak, a.ReleaseEnd, a.Client)
	f.Path = z.Path
	if !r.releasesInBackground() {
		return []Finding{f}
	}
	if z.Deleted == traceindex.Never && j.Trace.End().Sub(r.Event(a.ReleaseEnd).At) < grace {
		return nil
	}
	f.Status = Undecided
	f.InBackground = true
	return []Finding{f}
}

// UnpromisedLeak finds a znode that outlives its owner's release in a run that does not promise [Promises.Cleanup]. Such a
// run can go well only because each job closes its session. The finding is not part of a [Report], and so decides no grade.
func UnpromisedLeak(t *trace.Trace, hasBackgroundTasks bool) (Finding, bool) {
	mayDeleteLater := hasBackgroundTasks && t.Head().Counts.Failed[trace.Delete] == 0
	if !t.Kept() || mayDeleteLater {
		return Finding{}, false
	}
	r := releases{history.Read(t)}
	a, z := r.leftZnode(0)
	if z == nil || r.releasesInBackground() || r.leavesHarmlessZnodes() || r.hasFailedRelease(a) {
		return Finding{}, false
	}
	return Finding{Kind: Leak, Status: Violation, Event: a.ReleaseEnd, Clients: []string{t.Name(a.Client)}, Path: z.Path}, true
}

// releases answers questions about what the releases of a run did to their znodes.
type releases struct{ *history.Run }

// leftZnode returns the first znode that outlives a release from an event on, and that its owner does not go on to delete.
// The znode is nil if there is none.
func (r releases) leftZnode(from int) (*traceindex.Attempt, *traceindex.Znode) {
	for _, a := range r.Attempts {
		if a.ReleaseEnd < from {
			continue
		}
		for _, z := range a.OwnAfter(a.ReleaseEnd) {
			isCleanedUp := r.isDeletedByOwner(a, z) || r.isBeingDeleted(a, z)
			if !isCleanedUp && !r.isPassed(a, z) && !r.isMarkedAsFree(a, z) {
				return a, z
			}
		}
	}
	return nil, nil
}

// isPassed reports whether another client has acquired the lock although a released znode still existed, which shows that the
// znode blocks nobody.
func (r releases) isPassed(released *traceindex.Attempt, z *traceindex.Znode) bool {
	return slices.ContainsFunc(r.Acquisitions, func(a *traceindex.Attempt) bool {
		return a.Client != released.Client && a.End > released.ReleaseEnd && z.ExistsAfter(a.End)
	})
}

// leavesHarmlessZnodes reports whether any released znode has been passed. The last holder of such a lock leaves a znode too,
// but no client comes after it to show that it is harmless.
func (r releases) leavesHarmlessZnodes() bool {
	return slices.ContainsFunc(r.Attempts, func(a *traceindex.Attempt) bool {
		isPassed := func(z *traceindex.Znode) bool { return r.isPassed(a, z) }
		return a.ReleaseEnd != traceindex.Never && slices.ContainsFunc(a.OwnAfter(a.ReleaseEnd), isPassed)
	})
}

// hasFailedRelease reports whether a release ended with a crash or an error, instead of returning.
func (r releases) hasFailedRelease(a *traceindex.Attempt) bool {
	end := r.Event(a.ReleaseEnd)
	return end.Kind != trace.Phase || end.Text != ""
}

// isMarkedAsFree reports whether a release left its znode on purpose, and wrote data instead. A lock that usually deletes its znode
// may write data for any other reason, so then only another client that deletes the znode shows the purpose.
func (r releases) isMarkedAsFree(a *traceindex.Attempt, z *traceindex.Znode) bool {
	if !r.writesData(a.Client, a.ReleaseStart, a.ReleaseEnd) {
		return false
	}
	usuallyDeletes := slices.ContainsFunc(r.Attempts, func(other *traceindex.Attempt) bool {
		return other.ReleaseEnd != traceindex.Never && len(other.OwnAfter(other.ReleaseEnd)) < len(other.OwnAfter(other.ReleaseStart))
	})
	request := r.DeleteOf(z, a.ReleaseStart, z.Deleted)
	isDeletedByOther := request != nil && request.Node != a.Client
	return !usuallyDeletes || isDeletedByOther
}

// writesData reports whether a client has set a znode's data in the events [from, to].
func (r releases) writesData(client trace.Node, from, to int) bool {
	for n := from; n <= to; n++ {
		e := r.Event(n)
		isReply := e.Kind == trace.Recv && e.Node == client && e.Msg.Class == trace.Reply
		if isReply && e.Msg.Op == trace.Set && e.Msg.Err == "" {
			return true
		}
	}
	return false
}

// releasesInBackground reports whether any client has deleted its znode after release returned.
func (r releases) releasesInBackground() bool {
	return slices.ContainsFunc(r.Attempts, func(a *traceindex.Attempt) bool {
		isDeleted := func(z *traceindex.Znode) bool { return r.isDeletedByOwner(a, z) }
		return a.ReleaseEnd != traceindex.Never && slices.ContainsFunc(a.OwnAfter(a.ReleaseEnd), isDeleted)
	})
}

// isDeletedByOwner reports whether a request of a release deleted a znode, rather than another client or the end of the session.
func (r releases) isDeletedByOwner(a *traceindex.Attempt, z *traceindex.Znode) bool {
	if z.Deleted == traceindex.Never {
		return false
	}
	request := r.DeleteOf(z, a.ReleaseStart, z.Deleted)
	return request != nil && request.Node == a.Client && r.StateAfter(z.Deleted).Sessions[a.Session].State == trace.SessionOpen
}

// isBeingDeleted reports whether a request of a release to delete a znode is still on its way when the trace ends.
func (r releases) isBeingDeleted(a *traceindex.Attempt, z *traceindex.Znode) bool {
	last := r.Trace.Len() - 1
	request := r.DeleteOf(z, a.ReleaseStart, last)
	if z.Deleted != traceindex.Never || request == nil || request.Node != a.Client {
		return false
	}
	c := r.Trace.Cursor()
	for n := request.N; n <= last; n++ {
		e := r.Event(n)
		// A server answers in order, so the reply to a later request also shows that this one is over.
		isReply := e.Kind == trace.Recv && e.Node == a.Client && e.Msg.Class == trace.Reply
		isAnswered := isReply && !answersRequestBefore(c, &e, request.N)
		breaksConnection := e.Kind == trace.Lost && e.Msg.Class.IsLockTraffic() && (e.Node == a.Client || e.Peer == a.Client)
		if isAnswered || breaksConnection {
			return false
		}
	}
	return true
}

// answersRequestBefore reports whether the trace shows that a reply answers a request that was sent before event n.
func answersRequestBefore(c *trace.Cursor, reply *trace.Event, n int) bool {
	sent := traceindex.RequestOf(c, reply).Sent
	return sent != traceindex.Never && sent < n
}
