package fromtrace

import (
	"math"
	"slices"

	"lockstep/internal/analysis/cause"
	"lockstep/internal/analysis/history"
	"lockstep/internal/analysis/traceindex"
	"lockstep/internal/zookeeper/lockname"
	"lockstep/trace"
)

// A run holds the calls and znodes of a trace. Moments are event numbers.
type run struct {
	*history.Run
	calls  []*call  // in the order in which they started
	znodes []*znode // in the order of their creation
	claims []*znode // see findClaims
	last   int      // the last event
}

// never is the moment of something that has not happened. It comes after every event.
const never = math.MaxInt

// A call is an acquire, a give_up or a release.
type call struct {
	cause.Call
	client      trace.Node
	start, end  int
	session     int64 // the client's at the end, or at the end of the run; 0 between two sessions
	acquired    bool  // it is an acquire that has succeeded
	isUnwinding bool  // it is a release that follows the failure of the client's job

	opening cause.Code // before its first step
	steps   []*step

	line       int    // of its definition
	returnLine int    // the last one that it has run
	errorText  string // "" unless it has failed, other than by a timeout of the acquire
	errorLine  int    // where it has failed or timed out
}

// A step is a [cause.Step] with its moments.
type step struct {
	cause.Step
	call       *call
	start, end int
}

// A znode is a [traceindex.Znode] with the requests that have changed it.
type znode struct {
	*traceindex.Znode
	request *step // the create or multi, or nil if no call has sent one

	end      int        // its deletion, or never
	deleter  trace.Node // NoNode unless a client's request has deleted it
	deletion *step      // that request, or nil if no call has sent it
}

// existsAfter is like [traceindex.Znode.ExistsAfter], but is false if the event is never.
func (z *znode) existsAfter(event int) bool { return z.Created <= event && event < z.end }

func (z *znode) creator() trace.Node { return z.State.Creator }

func (z *znode) isSequential() bool { return lockname.IsSequential(z.Path) }

// isTransient reports whether the znode belongs to one session or has a sequence number, so that it is not meant to stay.
func (z *znode) isTransient() bool {
	return z.State.Mode == trace.EphemeralZnode || z.State.Mode == trace.TTLZnode || z.isSequential()
}

// mayBeClaim reports whether a client may hold the lock with the znode, or queue for it.
func (r *run) mayBeClaim(z *znode) bool {
	isDirectory := z.IsParent || z.State.Mode == trace.ContainerZnode
	isFromAcquire := z.request != nil && z.request.call.Call == cause.InAcquire
	return isFromAcquire && !isDirectory && traceindex.MarkersOf(r.Trace).CanBeClaim(z.Path, z.State)
}

// findClaims returns the znodes with which clients hold the lock or queue for it, at any moment. If a lock has transient
// ones, another znode is a claim only if a client deletes its path at some time. Otherwise it is meant to stay.
func (r *run) findClaims() []*znode {
	claims := only(r.znodes, r.mayBeClaim)
	if !slices.ContainsFunc(claims, (*znode).isTransient) {
		return claims
	}
	return only(claims, func(z *znode) bool {
		isDeleted := func(other *znode) bool { return other.Path == z.Path && other.deletion != nil }
		return z.isTransient() || slices.ContainsFunc(claims, isDeleted)
	})
}

// znodeAt returns the latest znode that a path has had by an event, or nil.
func (r *run) znodeAt(path string, event int) *znode {
	return latest(r.znodes, func(z *znode) bool { return z.Path == path && z.Created <= event })
}

// acquireOf returns the latest acquire that a client has started by an event, or nil.
func (r *run) acquireOf(client trace.Node, event int) *call {
	return latest(r.calls, func(c *call) bool { return c.client == client && c.Call == cause.InAcquire && c.start <= event })
}

// callAfter returns the next call of the same client, or nil.
func (r *run) callAfter(c *call) *call {
	for _, next := range r.calls[slices.Index(r.calls, c)+1:] {
		if next.client == c.client {
			return next
		}
	}
	return nil
}

func only[T any](all []T, keep func(T) bool) []T {
	return slices.DeleteFunc(slices.Clone(all), func(v T) bool { return !keep(v) })
}

// latest returns the last element that matches, or nil.
func latest[T any](all []*T, matches func(*T) bool) *T {
	for _, v := range slices.Backward(all) {
		if matches(v) {
			return v
		}
	}
	return nil
}
