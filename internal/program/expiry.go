package program

import (
	"slices"

	"lockstep/trace"
)

// This file expires a session between two requests of a call. No request fails, so a library that opens a new session
// by itself sends the next one there, and the lock must find out for itself that its znode is gone.

// A client's thread that sends the next request races with the one that notices the end of the connection, and Lockstep
// controls neither. If the request wins, it fails, and the run has missed the gap.
const (
	// maxGapAttempts limits the runs that try to hit one gap. With go-zookeeper, up to about half of the runs miss.
	maxGapAttempts = 8

	// gapPasses is the number of clean runs that a gap needs, because not every miss can be seen. A library may fail the request
	// without sending it, as go-zookeeper does in a few runs of a hundred even if it has enough addresses.
	gapPasses = 3
)

// pendingInCall returns the action that passes on the next request or notification of the client's acquire or release, or
// 0 if there is none.
func (c *client) pendingInCall() action {
	switch {
	case !c.In(trace.Acquiring) && !c.In(trace.Releasing):
		return 0
	case c.next().Class == trace.Request:
		return serve
	case c.held(trace.Notice) > 0:
		return deliver
	}
	return 0
}

// expireAfter performs the expiry st, after the action st.after if that is possible. The message and the end of the
// connection arrive together. Otherwise the client would have time to send its next request on the old connection.
func (r *run) expireAfter(c *client, st step) {
	if st.after != 0 {
		r.stopWriters(c, st.session)
	}
	switch {
	case st.after == serve && c.next().Class == trace.Request:
		r.serve(c, 0)
	case st.after == deliver:
	default:
		r.expire(c, st.session)
		return
	}
	open := slices.DeleteFunc(slices.Clone(c.links), (*link).Closed)
	for _, l := range open {
		l.endsInGap = true
	}
	c.awaitsExpiry = true
	r.flush(c)
	c.awaitsExpiry = false
	r.watchReconnection(c)
	r.expire(c, st.session)
	for _, l := range open {
		l.endsInGap = l.Closed() // another session of the client may have survived
	}
}

// hitGap calls execute until a run is not known to have missed its gap, or has a result that matters anyway. It returns the
// last run. execute may return nil.
func hitGap(execute func() *run) *run {
	for attempt := 1; ; attempt++ {
		r := execute()
		if r == nil || !r.missedGap || !r.isUneventful() || attempt == maxGapAttempts {
			return r
		}
	}
}

// isUneventful reports whether a run has nothing to report, so that another attempt may take its place.
func (r *result) isUneventful() bool {
	return r.verdict.Violation == nil && r.abandoned == "" && r.exit == nil
}
